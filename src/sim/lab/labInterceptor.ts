/**
 * Applies the user's actions to individual messages in a lab run. Each message draws its randomness
 * from its name (kind, height, sender, receiver and occurrence), so its latency stays the same no
 * matter what else changes in the run.
 */
import { LAB_MESSAGE_KINDS } from '#shared/lab/lab'
import type { LabAction, LabMessageKind, LabMessageId } from '#shared/lab/lab'
import { VOTE_FINALISE } from '#core/schema'
import type { ReplyName } from '#node/base/messages'
import type { MessageInterceptor, Interception } from '../engine/simTransport.ts'
import { Random, streams } from '../engine/random.ts'
import type { SharedMessage } from '../engine/messagePool.ts'

/**
 * The number of recent heights for which the interceptor counts how often each message was sent on
 * each link. For an older height, the count restarts at 0.
 */
const COUNTED_HEIGHTS = 64
/** The multiplier that mixes the parts of a message name into a 32-bit seed. */
const PRIME = 0x9e37_79b1

type MessageAction = Extract<LabAction, { message: LabMessageId }>

/** What a custom script does to one message for one receiver. */
export interface Tampering {
  isLost: boolean
  lateMs: number
  isDouble: boolean
  isChanged: boolean
}

/** What the recorder receives for each message. `arriveAt` is LOST if the message never arrives. */
export interface SentMessage {
  name: LabMessageId
  hash: Uint8Array
  message: SharedMessage
  sentAt: number
  arriveAt: number
  userAction: MessageAction['do'] | null
}

/**
 * Returns the kind, height and block hash of a consensus message, or null for any other message.
 * The user's actions can refer only to consensus messages.
 */
export function describeMessage({
  reading
}: SharedMessage): { kind: LabMessageKind; height: number; hash: Uint8Array | null } | null {
  const { decoded } = reading
  if (!decoded.ok) return null
  const { kind, value } = decoded.value
  if (kind === 'announce') return { kind: 'block', height: value.header.height, hash: null }
  if (kind === 'vote')
    return { kind: value.kind === VOTE_FINALISE ? 'final' : 'vote', height: value.height, hash: value.hash }
  return kind === 'certificate' ? { kind: 'proof', height: value.height, hash: value.hash } : null
}

export const keyOf = ({ kind, height, from, to, nth }: LabMessageId): string => [kind, height, from, to, nth].join('.')

/** Mixes whole numbers into one 32-bit value. */
export function hashNumbers(...numbers: readonly number[]): number {
  let mixed = 0x811c_9dc5
  for (const number of numbers) {
    mixed = Math.imul(mixed ^ number, PRIME)
    mixed ^= mixed >>> 15
  }
  return mixed
}

/** The randomness of one named message. */
export const randomForMessage = (seed: number, { kind, height, from, to, nth }: LabMessageId): Random =>
  new Random(hashNumbers(seed, LAB_MESSAGE_KINDS.indexOf(kind), height, from, to, nth), streams.named)

/** The randomness of a message without a name, such as a request or a reply. */
export const randomForLink = (seed: number, from: number, to: number, now: number): Random =>
  new Random(hashNumbers(seed, now, from, to), streams.named)

export class LabInterceptor implements MessageInterceptor {
  readonly seed: number
  readonly nodes: number
  readonly onSent: (sent: SentMessage) => void
  /** Whether all of a node's blocks and votes are dropped at the given time. */
  isQuiet: (node: number, now: number) => boolean = () => false
  /**
   * Applies the custom script's `lie` function to a message. Null if the run has no such function.
   */
  tamper: ((from: number, to: number, message: SharedMessage) => Tampering) | null = null
  /** Whether the custom script has ever dropped a message from this node. */
  hasWithheld: (node: number) => boolean = () => false
  readonly #actionsByMessage: ReadonlyMap<string, readonly MessageAction[]>
  /**
   * How often each link has carried a message, with one sender-by-receiver table per height and
   * kind.
   */
  readonly #counts = new Map<number, Uint8Array>()

  constructor(seed: number, nodes: number, actions: readonly LabAction[], onSent: (sent: SentMessage) => void) {
    this.seed = seed
    this.nodes = nodes
    this.onSent = onSent
    const byName = new Map<string, MessageAction[]>()
    for (const action of actions) {
      if (!('message' in action)) continue
      const key = keyOf(action.message)
      byName.set(key, [...(byName.get(key) ?? []), action])
    }
    this.#actionsByMessage = byName
  }

  randomFor(from: number, to: number, now: number): Random {
    return randomForLink(this.seed, from, to, now)
  }

  intercept(from: number, to: number, message: SharedMessage, now: number): Interception {
    const description = describeMessage(message)
    if (description === null)
      return {
        random: this.randomFor(from, to, now),
        changed: null,
        isLost: false,
        isSilenced: false,
        isDouble: false,
        lateMs: 0,
        sent: () => undefined
      }
    const { kind, height } = description
    const name = { kind, height, from, to, nth: this.#nextOccurrence(kind, height, from, to) }
    const actions = this.#actionsByMessage.get(keyOf(name)) ?? []
    const hasAction = (what: MessageAction['do']): boolean => actions.some(action => action.do === what)
    const tampering = this.tamper?.(from, to, message)
    return {
      random: randomForMessage(this.seed, name),
      changed: hasAction('change') || tampering?.isChanged ? corruptSignature(message.bytes) : null,
      isLost: hasAction('lose'),
      isSilenced: this.isQuiet(from, now) || tampering?.isLost === true,
      isDouble: hasAction('twice') || tampering?.isDouble === true,
      lateMs: actions.reduce((sum, action) => sum + (action.do === 'late' ? action.ms : 0), tampering?.lateMs ?? 0),
      sent: arriveAt =>
        this.onSent({
          name,
          hash: description.hash ?? NO_HASH,
          message,
          sentAt: now,
          arriveAt,
          userAction: tampering?.isChanged ? 'change' : (actions[0]?.do ?? null)
        })
    }
  }

  /**
   * Peers request the votes that they missed, so a silent or withholding node must not answer those
   * requests either.
   */
  withholds(from: number, kind: ReplyName, now: number): boolean {
    return kind === 'roundsReply' && (this.isQuiet(from, now) || this.hasWithheld(from))
  }

  #nextOccurrence(kind: LabMessageKind, height: number, from: number, to: number): number {
    const key = height * LAB_MESSAGE_KINDS.length + LAB_MESSAGE_KINDS.indexOf(kind)
    let counts = this.#counts.get(key)
    if (counts === undefined) {
      this.#counts.set(key, (counts = new Uint8Array(this.nodes * this.nodes)))
      const oldest = (height - COUNTED_HEIGHTS) * LAB_MESSAGE_KINDS.length
      for (const other of this.#counts.keys()) if (other < oldest) this.#counts.delete(other)
    }
    return counts[from * this.nodes + to]!++
  }
}

const NO_HASH = new Uint8Array(0)

/** Flips a bit in the last byte, which belongs to a signature. */
function corruptSignature(bytes: Uint8Array): Uint8Array {
  const changed = bytes.slice()
  changed[changed.length - 1]! ^= 1
  return changed
}
