/**
 * Works out who earned what from a block. The state holds only balances, which transfers change too.
 * A test checks the result against the balances of real blocks.
 */
import type { ChainRules } from '#core/chain/execute'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import type { AllianceRecord } from '#core/schema'
import { rewardWeightsOf } from '#core/state/miningPool'
import { activeAlliances } from '#core/state/trust'
import { TX_INVITE, TX_REGISTER } from '#core/transactions/dispatcher'
import { replay } from './influenceSteps.ts'
import type { ExecutedBlock } from './influenceSteps.ts'

/** Amounts are in thousandths of a unit, by public key in hex. */
export interface BlockEarnings {
  /** Rewards and fees, after sharing. */
  readonly earned: ReadonlyMap<string, number>
  /** The alliance through which the proposer shared its reward, and what each ally got. */
  readonly shared: { readonly alliance: AllianceRecord; readonly parts: ReadonlyMap<string, number> } | null
}

export function blockEarnings(rules: ChainRules, block: ExecutedBlock): BlockEarnings {
  const { header, parent, state, transactions } = block
  const alliance = activeAlliances(state, state.agent(header.proposer)!)
    .filter(({ offer }) => offer.terms.rewardShare > 0)
    .sort((a, b) => b.offer.terms.rewardShare - a.offer.terms.rewardShare)[0]
  // Before the payout, a new member's grant draws on the treasury, and a pool's weights may change.
  const needsReplay =
    alliance !== undefined || transactions.some(({ kind }) => kind === TX_REGISTER || kind === TX_INVITE)
  const atPayout = needsReplay ? replay(rules, block) : parent
  const fees = transactions.reduce((sum, { fee }) => sum + fee, 0n)
  const earned = new Map<string, number>()
  const parts = new Map<string, number>()
  for (const { to, amount } of rules.familyOf(parent).payouts(parent, header.proposer, fees, atPayout.treasury)) {
    add(earned, to, amount)
    if (alliance === undefined || !equalBytes(to, header.proposer)) continue
    const sharedAmount = (amount * BigInt(alliance.offer.terms.rewardShare)) / 1000n
    const weights = rewardWeightsOf(atPayout, alliance.offer, to)
    const all = weights.reduce((sum, { weight }) => sum + weight, 0n)
    for (const { member, weight } of weights) {
      if (equalBytes(member, to)) continue
      const part = (sharedAmount * weight) / all
      add(parts, member, part)
      add(earned, member, part)
      add(earned, to, -part)
    }
  }
  return { earned, shared: alliance === undefined ? null : { alliance, parts } }
}

function add(amounts: Map<string, number>, publicKey: Uint8Array, amount: bigint): void {
  const key = cachedHex(publicKey)
  amounts.set(key, (amounts.get(key) ?? 0) + Number(amount))
}
