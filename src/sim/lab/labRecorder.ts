/**
 * Records what the lab displays: every consensus message, and each node's fetches, notarisations,
 * finalisations and evidence. Most data is stored in numeric columns to keep long runs small.
 */
import { FATES, LAB_MESSAGE_KINDS, TRACE_EVENT_KINDS } from '#shared/lab/lab'
import type { Fate, LabBlock, LabFetch, LabPiece, TraceEventColumns, MessageColumns } from '#shared/lab/lab'
import { toHex } from '#core/encoding/bytes'
import { blockHash } from '#core/crypto/signing'
import { LOST } from '../engine/simNetwork.ts'
import type { SharedMessage } from '../engine/messagePool.ts'
import type { SentMessage } from './labInterceptor.ts'

/** Placeholder details for a block that is referenced before it has been announced. */
const UNANNOUNCED = { proposer: 0, rank: 0 }

type Rows<Columns> = { [name in keyof Columns]: number[] }

const emptyMessages = (): Rows<MessageColumns> => ({
  kind: [],
  height: [],
  from: [],
  to: [],
  nth: [],
  block: [],
  fate: [],
  sentAt: [],
  arriveAt: []
})
const emptyEvents = (): Rows<TraceEventColumns> => ({ mark: [], node: [], height: [], block: [], at: [], offender: [] })

export class LabRecorder {
  readonly networkId: Uint8Array
  readonly start: number
  readonly lostAfterMs: number
  #messages = emptyMessages()
  #events = emptyEvents()
  #blocks: LabBlock[] = []
  #fetches: LabFetch[] = []
  /** The index of each block seen so far, by hash. */
  readonly #numbers = new Map<string, number>()
  /**
   * Caches the block index of each announcement, because one announcement is sent to many nodes.
   */
  readonly #blockByMessage = new WeakMap<SharedMessage, number>()

  /**
   * @param start The virtual time at which the run began.
   * @param lostAfterMs How long a message that never arrives is shown in flight.
   */
  constructor(networkId: Uint8Array, start: number, lostAfterMs: number) {
    this.networkId = networkId
    this.start = start
    this.lostAfterMs = lostAfterMs
  }

  recordMessage({ name, hash, message, sentAt, arriveAt, userAction }: SentMessage, lossReason: Fate): void {
    const rows = this.#messages
    rows.kind.push(LAB_MESSAGE_KINDS.indexOf(name.kind))
    rows.height.push(name.height)
    rows.from.push(name.from)
    rows.to.push(name.to)
    rows.nth.push(name.nth)
    rows.block.push(
      name.kind === 'block'
        ? this.#announcedBlock(message, name.from, sentAt)
        : this.#numberOf(toHex(hash), name.height, sentAt, UNANNOUNCED)
    )
    rows.fate.push(FATES.indexOf(arriveAt === LOST ? lossReason : userAction === 'change' ? 'changed' : 'arrived'))
    rows.sentAt.push(sentAt - this.start)
    rows.arriveAt.push((arriveAt === LOST ? sentAt + this.lostAfterMs : arriveAt) - this.start)
  }

  recordEvent(
    kind: (typeof TRACE_EVENT_KINDS)[number],
    node: number,
    height: number,
    hash: string,
    now: number,
    offender = 0
  ): void {
    const rows = this.#events
    rows.mark.push(TRACE_EVENT_KINDS.indexOf(kind))
    rows.node.push(node)
    rows.height.push(height)
    rows.block.push(this.#numberOf(hash, height, now, UNANNOUNCED))
    rows.at.push(now - this.start)
    rows.offender.push(offender)
  }

  /** Ignores a block that no message has mentioned, because the lab cannot show it. */
  recordFetch(fetch: Omit<LabFetch, 'block' | 'at'>, hash: string, now: number): void {
    const block = this.#numbers.get(hash)
    if (block !== undefined) this.#fetches.push({ ...fetch, block, at: now - this.start })
  }

  #announcedBlock(message: SharedMessage, proposer: number, now: number): number {
    let number = this.#blockByMessage.get(message)
    if (number !== undefined) return number
    const { decoded } = message.reading
    if (!decoded.ok || decoded.value.kind !== 'announce') return 0
    const { header } = decoded.value.value
    number = this.#numberOf(toHex(blockHash(this.networkId, header)), header.height, now, {
      proposer,
      rank: header.rank
    })
    this.#blockByMessage.set(message, number)
    return number
  }

  #numberOf(hash: string, height: number, now: number, origin: { proposer: number; rank: number }): number {
    let number = this.#numbers.get(hash)
    if (number === undefined) {
      this.#numbers.set(hash, (number = this.#numbers.size))
      this.#blocks.push({ hash, height, madeAt: now - this.start, ...origin })
    }
    return number
  }

  /** Returns and clears everything recorded since the last call. */
  drain(): Pick<LabPiece, 'messages' | 'marks' | 'blocks' | 'fetches'> {
    const m = this.#messages
    const e = this.#events
    const blocks = this.#blocks
    const fetches = this.#fetches
    this.#messages = emptyMessages()
    this.#events = emptyEvents()
    this.#blocks = []
    this.#fetches = []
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
        mark: Uint8Array.from(e.mark),
        node: Uint8Array.from(e.node),
        height: Uint32Array.from(e.height),
        block: Uint32Array.from(e.block),
        at: Uint32Array.from(e.at),
        offender: Uint8Array.from(e.offender)
      },
      blocks,
      fetches
    }
  }
}
