/** Decides what becomes of each message under a scenario's faults. */
import type { Fault, Scenario, TracedMessage } from '../bridge/workbench'
import { Alterer } from './alter'

/** The least and the greatest latency of a message on a good network. */
const LATENCY_MS = { min: 5, max: 45 }
/**
 * One seed in this many draws a latency for each message. The others keep one latency per link and
 * message type, so that removing a fault disturbs less of the run and counterexamples shrink further.
 */
const JITTER_EVERY = 4

export function mix(a: number, b: number): number {
  let x = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + Math.imul(b + 1, 0x9e3779b1)
  x = Math.imul(x ^ (x >>> 13), 0x297a2d39)
  return (x ^ (x >>> 16)) >>> 0
}

/** The time at which the last fault has ended and released its messages. */
export const stableTimeOf = (faults: readonly Fault[]): number =>
  Math.max(0, ...faults.map(fault => Math.max(fault.until ?? fault.at, ('releaseAt' in fault && fault.releaseAt) || 0)))

export function affects(fault: Fault, { from, to, type, sentAt }: TracedMessage): boolean {
  if (fault.kind === 'crash' || sentAt < fault.at || sentAt >= fault.until) return false
  // The network does not carry a node's messages to itself, but a Byzantine node can believe its own lie.
  if (from === to && fault.kind !== 'alter') return false
  if (fault.kind === 'partition') return fault.side.includes(from) !== fault.side.includes(to)
  return (fault.type === null || fault.type === type) && fault.from.includes(from) && fault.to.includes(to)
}

export class Network {
  readonly messages: TracedMessage[] = []
  readonly #alterer: Alterer
  /** A hash of each message type, combined with the seed. */
  readonly #typeHashes = new Map<string, number>()
  /** The faults before this index have ended. */
  #firstOpen = 0

  /** @param proposed the values that clients want decided */
  constructor(
    readonly scenario: Scenario,
    proposed: Set<string>
  ) {
    this.#alterer = new Alterer(this.messages, proposed)
  }

  /** Adds a message to `messages`, with the time of its arrival. */
  route(from: number, to: number, type: string, text: string, sentAt: number, sentInStep: number): TracedMessage {
    const { faults } = this.scenario
    const latency = this.#latencyOf(from, to, type, sentAt)
    const message: TracedMessage = {
      from,
      to,
      type,
      text,
      original: null,
      sentAt,
      arrivesAt: sentAt + latency,
      sentInStep,
      receivedInStep: null,
      fault: null
    }
    while ((faults[this.#firstOpen]?.until ?? Infinity) <= sentAt) this.#firstOpen++
    for (let index = this.#firstOpen; index < faults.length && message.arrivesAt !== null; index++) {
      const fault = faults[index]!
      if (fault.kind === 'crash' || !affects(fault, message)) continue
      if (fault.kind === 'alter') {
        const altered = this.#alterer.alter(message.text, fault.variant)
        if (altered !== message.text) Object.assign(message, { text: altered, original: text, fault: index })
      } else if (fault.releaseAt === null || fault.releaseAt + latency > message.arrivesAt) {
        message.arrivesAt = fault.releaseAt === null ? null : fault.releaseAt + latency
        message.fault = index
      }
    }
    this.messages.push(message)
    return message
  }

  #latencyOf(from: number, to: number, type: string, sentAt: number): number {
    const { seed } = this.scenario
    let hash = this.#typeHashes.get(type)
    if (hash === undefined) {
      hash = seed
      for (let i = 0; i < type.length; i++) hash = mix(hash, type.charCodeAt(i))
      this.#typeHashes.set(type, hash)
    }
    hash = mix(mix(hash, from), to)
    if (seed % JITTER_EVERY === 0) hash = mix(mix(hash, sentAt), this.messages.length)
    return LATENCY_MS.min + (hash % (LATENCY_MS.max - LATENCY_MS.min + 1))
  }
}
