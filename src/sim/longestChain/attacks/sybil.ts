/** A Sybil attack: one participant runs several nodes, each of which follows the protocol. */
import { ATTACKER, SYBIL_OTHERS } from '#shared/lab/longestChainAttacks'
import { tallyChain, type AttackPlan } from './attackPlan.ts'

export function planSybil(identities: number, chances: 'identity' | 'hashPower', height: number): AttackPlan {
  // The attacker's identities divide one participant's hash power among themselves.
  const otherWeight = chances === 'hashPower' ? identities : 1
  return {
    power: Array.from({ length: identities + SYBIL_OTHERS }, (_, node) => (node < identities ? 1 : otherWeight)),
    strategies: {},
    isOver: ({ blocks, tips }) => blocks[tips[ATTACKER]!]!.height >= height,
    tally: ({ blocks, tips }) => tallyChain(blocks, tips[ATTACKER]!, identities)
  }
}
