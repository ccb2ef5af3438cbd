/** Decides what becomes of each message under a scenario's faults. */
import { LATENCY_MS, type Fault, type Scenario, type TracedMessage } from '#shared/workbench/workbench'
import type { Alterer } from './alter.ts'

/**
 * One seed in this many draws a latency for each message. The others keep one latency per link and
 * message type, so that removing a fault disturbs less of the run and counterexamples shrink further.
 */
const JITTER_EVERY = 4

/** Hashes two 32-bit numbers into one. */
export function hashPair(a: number, b: number): number {
  let x = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + Math.imul(b + 1, 0x9e3779b1)
  x = Math.imul(x ^ (x >>> 13), 0x297a2d39)
  return (x ^ (x >>> 16)) >>> 0
}

function endOf(fault: Fault): number {
  const end = fault.until ?? fault.at
  if (fault.kind === 'duplicate') return end + fault.afterMs
  return 'releaseAt' in fault ? Math.max(end, fault.releaseAt ?? 0) : end
}

/** The time at which the last fault has ended and released its messages. One without an end counts from its start. */
export const stableTimeOf = (faults: readonly Fault[]): number => Math.max(0, ...faults.map(endOf))

/** Returns a wait, which records how long an attack lasted in a form that every release can replay. */
export function waitUntil(at: number): Fault {
  return { kind: 'hold', type: null, from: [], to: [], at, until: at, releaseAt: at }
}

export const isOnMessages = (fault: Fault) => 'to' in fault || 'side' in fault

/** @param firstClient the instances from this one on are clients, which reach both sides of a partition */
export function affects(fault: Fault, { from, to, type, sentAt }: TracedMessage, firstClient: number): boolean {
  if (sentAt < fault.at || sentAt >= (fault.until ?? Infinity)) return false
  // The network does not carry a node's messages to itself, but a Byzantine node can believe its own lie.
  if (from === to && fault.kind !== 'alter' && fault.kind !== 'slow') return false
  if (fault.kind === 'partition')
    return from < firstClient && to < firstClient && fault.side.includes(from) !== fault.side.includes(to)
  return 'to' in fault && (fault.type ?? type) === type && fault.from.includes(from) && fault.to.includes(to)
}

type Sent = Pick<TracedMessage, 'from' | 'to' | 'type' | 'text' | 'sentAt' | 'sentInStep'>

export class Network {
  readonly scenario: Scenario
  readonly firstClient: number
  readonly alterer: Alterer
  readonly messages: TracedMessage[] = []
  /** A hash of each message type, combined with the seed. */
  readonly #typeHashes = new Map<string, number>()
  /** The faults before this index have ended. */
  #firstOpen = 0

  constructor(scenario: Scenario, firstClient: number, alterer: Alterer) {
    this.scenario = scenario
    this.firstClient = firstClient
    this.alterer = alterer
  }

  /** Adds a message to `messages`, with the time of its arrival, and then its copy if a fault makes one. */
  route({ from, to, type, text, sentAt, sentInStep }: Sent): void {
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
    let copy: { fault: number; afterMs: number } | null = null
    while ((faults[this.#firstOpen]?.until ?? Infinity) <= sentAt) this.#firstOpen++
    for (let index = this.#firstOpen; index < faults.length && message.arrivesAt !== null; index++) {
      const fault = faults[index]!
      if (!affects(fault, message, this.firstClient) || !isOnMessages(fault)) continue
      if (fault.kind === 'alter') {
        const altered = this.alterer.alter(message.text, fault.variant, this.messages)
        if (altered !== message.text) Object.assign(message, { text: altered, original: text, fault: index })
      } else if (fault.kind === 'duplicate') copy = { fault: index, afterMs: fault.afterMs }
      else if (fault.kind === 'slow') message.arrivesAt = Math.max(message.arrivesAt, sentAt + LATENCY_MS.max)
      else if (fault.releaseAt === null || fault.releaseAt + latency > message.arrivesAt) {
        message.arrivesAt = fault.releaseAt === null ? null : fault.releaseAt + latency
        message.fault = index
      }
    }
    this.messages.push(message)
    if (copy !== null && message.arrivesAt !== null)
      this.messages.push({ ...message, arrivesAt: message.arrivesAt + copy.afterMs, fault: copy.fault })
  }

  #latencyOf(from: number, to: number, type: string, sentAt: number): number {
    const { seed } = this.scenario
    let hash = this.#typeHashes.get(type)
    if (hash === undefined) {
      hash = seed
      for (let i = 0; i < type.length; i++) hash = hashPair(hash, type.charCodeAt(i))
      this.#typeHashes.set(type, hash)
    }
    hash = hashPair(hashPair(hash, from), to)
    if (seed % JITTER_EVERY === 0) hash = hashPair(hashPair(hash, sentAt), this.messages.length)
    return LATENCY_MS.min + (hash % (LATENCY_MS.max - LATENCY_MS.min + 1))
  }
}
