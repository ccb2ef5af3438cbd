/**
 * Applies the user's actions to individual messages in a lab run. Each message draws its randomness
 * from its name (kind, height, sender, receiver and occurrence), so its latency stays the same no
 * matter what else changes in the run.
 */
import { LAB_KINDS } from '../../bridge/lab'
import type { Act, LabKind, MessageName } from '../../bridge/lab'
import { VOTE_FINALISE } from '../../core/schema'
import type { ReplyName } from '../../node/messages'
import type { Hands, Touched } from '../courier'
import { Random, streams } from '../random'
import type { SharedMessage } from '../sharedMessages'

/**
 * The number of recent heights for which occurrences are counted. For an older height, the count
 * restarts at 0.
 */
const COUNTED_HEIGHTS = 64
/** The multiplier that mixes the parts of a message name into a 32-bit seed. */
const PRIME = 0x9e37_79b1

type OnMessage = Extract<Act, { message: MessageName }>

/** What a custom script does to one message for one receiver. */
export interface Lied {
  isLost: boolean
  lateMs: number
  isDouble: boolean
  isChanged: boolean
}

/** What the recorder receives for each message. `arriveAt` is LOST if the message never arrives. */
export interface Sent {
  name: MessageName
  hash: Uint8Array
  message: SharedMessage
  sentAt: number
  arriveAt: number
  byHand: OnMessage['do'] | null
}

/**
 * Returns the kind, height and block hash of a consensus message, or null for any other message.
 * Only consensus messages have names.
 */
export function aboutOf({ reading }: SharedMessage): { kind: LabKind; height: number; hash: Uint8Array | null } | null {
  const { decoded } = reading
  if (!decoded.ok) return null
  const { kind, value } = decoded.value
  if (kind === 'announce') return { kind: 'block', height: value.header.height, hash: null }
  if (kind === 'vote') return { kind: value.kind === VOTE_FINALISE ? 'final' : 'vote', height: value.height, hash: value.hash }
  return kind === 'certificate' ? { kind: 'proof', height: value.height, hash: value.hash } : null
}

const keyOf = ({ kind, height, from, to, nth }: MessageName): string => [kind, height, from, to, nth].join('.')

function mix(...numbers: readonly number[]): number {
  let mixed = 0x811c_9dc5
  for (const number of numbers) {
    mixed = Math.imul(mixed ^ number, PRIME)
    mixed ^= mixed >>> 15
  }
  return mixed
}

export class LabHands implements Hands {
  /** Whether all of a node's blocks and votes are dropped at the given time. */
  isQuiet: (node: number, now: number) => boolean = () => false
  /**
   * Applies the custom script's `lie` function to a message. Null if the run has no such function.
   */
  lie: ((from: number, to: number, message: SharedMessage) => Lied) | null = null
  /** Whether the custom script has ever dropped a message from this node. */
  keepsSecrets: (node: number) => boolean = () => false
  readonly #acts: ReadonlyMap<string, readonly OnMessage[]>
  /**
   * How often each link has carried a message, with one sender-by-receiver table per height and
   * kind.
   */
  readonly #counts = new Map<number, Uint8Array>()

  constructor(
    readonly seed: number,
    readonly nodes: number,
    acts: readonly Act[],
    readonly tell: (sent: Sent) => void
  ) {
    const byName = new Map<string, OnMessage[]>()
    for (const act of acts) {
      if (!('message' in act)) continue
      const key = keyOf(act.message)
      byName.set(key, [...(byName.get(key) ?? []), act])
    }
    this.#acts = byName
  }

  lot(from: number, to: number, now: number): Random {
    return new Random(mix(this.seed, now, from, to), streams.named)
  }

  touch(from: number, to: number, message: SharedMessage, now: number): Touched {
    const about = aboutOf(message)
    if (about === null)
      return { random: this.lot(from, to, now), changed: null, isLost: false, isSilenced: false, isDouble: false, lateMs: 0, sent: () => undefined }
    const { kind, height } = about
    const name = { kind, height, from, to, nth: this.#count(kind, height, from, to) }
    const acts = this.#acts.get(keyOf(name)) ?? []
    const did = (what: OnMessage['do']): boolean => acts.some(act => act.do === what)
    const lied = this.lie?.(from, to, message)
    return {
      random: new Random(mix(this.seed, LAB_KINDS.indexOf(kind), height, from, to, name.nth), streams.named),
      changed: did('change') || lied?.isChanged ? spoilt(message.bytes) : null,
      isLost: did('lose'),
      isSilenced: this.isQuiet(from, now) || lied?.isLost === true,
      isDouble: did('twice') || lied?.isDouble === true,
      lateMs: acts.reduce((sum, act) => sum + (act.do === 'late' ? act.ms : 0), lied?.lateMs ?? 0),
      sent: arriveAt =>
        this.tell({ name, hash: about.hash ?? NO_HASH, message, sentAt: now, arriveAt, byHand: lied?.isChanged ? 'change' : (acts[0]?.do ?? null) })
    }
  }

  /**
   * Peers request the votes that they missed, so a silent or withholding node must not answer those
   * requests either.
   */
  withholds(from: number, kind: ReplyName, now: number): boolean {
    return kind === 'roundsReply' && (this.isQuiet(from, now) || this.keepsSecrets(from))
  }

  #count(kind: LabKind, height: number, from: number, to: number): number {
    const key = height * LAB_KINDS.length + LAB_KINDS.indexOf(kind)
    let counts = this.#counts.get(key)
    if (counts === undefined) {
      this.#counts.set(key, (counts = new Uint8Array(this.nodes * this.nodes)))
      const oldest = (height - COUNTED_HEIGHTS) * LAB_KINDS.length
      for (const other of this.#counts.keys()) if (other < oldest) this.#counts.delete(other)
    }
    return counts[from * this.nodes + to]!++
  }
}

const NO_HASH = new Uint8Array(0)

/** Flips a bit in the last byte, which belongs to a signature. */
function spoilt(bytes: Uint8Array): Uint8Array {
  const changed = bytes.slice()
  changed[changed.length - 1]! ^= 1
  return changed
}
