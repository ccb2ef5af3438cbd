/**
 * Records what the lab displays: every consensus message, and each node's notarisations,
 * finalisations and evidence. The data is stored in numeric columns to keep long runs small.
 */
import { FATES, LAB_KINDS, MARKS } from '../../bridge/lab'
import type { Fate, LabBlock, LabPiece, MarkColumns, MessageColumns } from '../../bridge/lab'
import { toHex } from '../../core/bytes'
import { blockHash } from '../../core/signing'
import { LOST } from '../network'
import type { SharedMessage } from '../sharedMessages'
import type { Sent } from './hands'

/** Placeholder details for a block that is referenced before it has been announced. */
const UNSEEN = { maker: 0, rank: 0 }

type Rows<Columns> = { [name in keyof Columns]: number[] }

const noMessages = (): Rows<MessageColumns> => ({ kind: [], height: [], from: [], to: [], nth: [], block: [], fate: [], sentAt: [], arriveAt: [] })
const noMarks = (): Rows<MarkColumns> => ({ mark: [], node: [], height: [], block: [], at: [] })

export class Recorder {
  #messages = noMessages()
  #marks = noMarks()
  #blocks: LabBlock[] = []
  /** The index of each block seen so far, by hash. */
  readonly #numbers = new Map<string, number>()
  /**
   * Caches the block index of each announcement, because one announcement is sent to many nodes.
   */
  readonly #shown = new WeakMap<SharedMessage, number>()

  /**
   * @param start The virtual time at which the run began.
   * @param lostAfterMs How long a message that never arrives is shown in flight.
   */
  constructor(
    readonly networkId: Uint8Array,
    readonly start: number,
    readonly wayMs: number
  ) {}

  sent({ name, hash, message, sentAt, arriveAt, byHand }: Sent, why: Fate): void {
    const rows = this.#messages
    rows.kind.push(LAB_KINDS.indexOf(name.kind))
    rows.height.push(name.height)
    rows.from.push(name.from)
    rows.to.push(name.to)
    rows.nth.push(name.nth)
    rows.block.push(name.kind === 'block' ? this.#show(message, name.from, sentAt) : this.#numberOf(toHex(hash), name.height, sentAt, UNSEEN))
    rows.fate.push(FATES.indexOf(arriveAt === LOST ? why : byHand === 'change' ? 'changed' : 'arrived'))
    rows.sentAt.push(sentAt - this.start)
    rows.arriveAt.push((arriveAt === LOST ? sentAt + this.wayMs : arriveAt) - this.start)
  }

  mark(kind: (typeof MARKS)[number], node: number, height: number, hash: string, now: number): void {
    const rows = this.#marks
    rows.mark.push(MARKS.indexOf(kind))
    rows.node.push(node)
    rows.height.push(height)
    rows.block.push(this.#numberOf(hash, height, now, UNSEEN))
    rows.at.push(now - this.start)
  }

  #show(message: SharedMessage, maker: number, now: number): number {
    let number = this.#shown.get(message)
    if (number !== undefined) return number
    const { decoded } = message.reading
    if (!decoded.ok || decoded.value.kind !== 'announce') return 0
    const { header } = decoded.value.value
    number = this.#numberOf(toHex(blockHash(this.networkId, header)), header.height, now, { maker, rank: header.rank })
    this.#shown.set(message, number)
    return number
  }

  #numberOf(hash: string, height: number, now: number, about: { maker: number; rank: number }): number {
    let number = this.#numbers.get(hash)
    if (number === undefined) {
      this.#numbers.set(hash, (number = this.#numbers.size))
      this.#blocks.push({ hash, height, madeAt: now - this.start, ...about })
    }
    return number
  }

  /** Returns and clears everything recorded since the last call. */
  take(): Pick<LabPiece, 'messages' | 'marks' | 'blocks'> {
    const [m, k, blocks] = [this.#messages, this.#marks, this.#blocks]
    this.#messages = noMessages()
    this.#marks = noMarks()
    this.#blocks = []
    return {
      messages: {
        kind: Uint8Array.from(m.kind),
        height: Uint32Array.from(m.height),
        from: Uint8Array.from(m.from),
        to: Uint8Array.from(m.to),
        nth: Uint8Array.from(m.nth),
        block: Uint32Array.from(m.block),
        fate: Uint8Array.from(m.fate),
        sentAt: Uint32Array.from(m.sentAt),
        arriveAt: Uint32Array.from(m.arriveAt)
      },
      marks: {
        mark: Uint8Array.from(k.mark),
        node: Uint8Array.from(k.node),
        height: Uint32Array.from(k.height),
        block: Uint32Array.from(k.block),
        at: Uint32Array.from(k.at)
      },
      blocks
    }
  }
}
