/**
 * Picks what a user asks of a node. Users act on what the screen shows, which is the head. During
 * a partition, their requests therefore depend on transactions that are only in tentative blocks.
 */
import type { AgentRecord } from '#core/schema'
import type { Intent } from '#node/base/messages'
import type { NodeCore } from '#node/full/nodeCore'
import type { LightCore } from '#node/light/lightCore'
import { transferOf } from '#node/transactions/payloads'
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import { socialIntent } from './socialLoad.ts'

/** The probability, in permille, that a user makes several requests at once, and the most in such a burst. */
const BURST_PERMILLE = 150
const MAX_BURST = 12

/** The rates from which a seed picks. */
const REQUESTS_PER_MINUTE = [6, 20, 20, 60]

export function withUserRequests({ scenario, plan }: Run): Run {
  const requestsPerMinute = new Random(scenario.seed, streams.userRate).pick(REQUESTS_PER_MINUTE)
  return { scenario: { ...scenario, requestsPerMinute }, plan }
}

export const burstSize = (random: Random): number => (random.chance(BURST_PERMILLE) ? random.between(2, MAX_BURST) : 1)

/** @returns null if the user has nothing to act on */
export function userRequest(random: Random, core: NodeCore): Intent | null {
  const { state } = core.head()
  const own = state?.agent(core.publicKey)
  if (state == null || own == null) return null
  if (random.chance(600)) return socialIntent(random, state, core.publicKey)
  // Half of the payments pass on most of the balance, which may itself be a tentative payment.
  const amount = random.chance(500) ? (own.balance * 9n) / 10n : BigInt(random.between(1, 1000))
  return transferOf(random.pick(state.agents()).publicKey, amount, BigInt(random.below(3)))
}

/** A light node cannot check a recipient, so some of its payments go to a key that is not registered. */
export function lightUserRequest(
  random: Random,
  { account }: LightCore,
  agents: readonly AgentRecord[]
): Intent | null {
  if (account.journal.inFlight.length > 1) return null
  const to = random.chance(200) ? random.bytes(32) : random.pick(agents).publicKey
  return transferOf(to, BigInt(random.between(1, 1000)))
}
