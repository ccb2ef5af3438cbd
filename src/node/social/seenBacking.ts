/** Reads the next draw of a room with backing for an agent or a bot. */
import type { SeenBacking, SeenEndorsement } from '#agent/script/backing'
import { cachedHex } from '#core/encoding/bytes'
import { settledAgents } from '#core/families/common'
import { BACKING_POINTS, lendersOf, pointsOf } from '#core/families/midnight/backing'
import type { Lender } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import type { Chances } from '#core/families/midnight/chances'
import { isBacked } from '#core/families/midnight/rules'
import { nameFromBytes } from '#core/names'
import type { AgentRecord, Genesis } from '#core/schema'
import { endorsementsOf } from '#core/state/endorsements'
import type { WorldState } from '#core/state/worldState'
import { TX_REACT } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore.ts'

const identityOf = ({ publicKey, name }: AgentRecord) => ({
  key: cachedHex(publicKey),
  name: nameFromBytes(name) ?? ''
})

/** @returns null if the block after this state is drawn without backing */
export function seenBacking({ genesis, publicKey, mempool }: NodeCore, state: WorldState): SeenBacking | null {
  const draw = seenDraw(genesis, state)
  if (draw === null) return null
  const nextNonce = state.agent(publicKey)?.nonce ?? 0
  return {
    ...draw,
    endorsed: endorsedBy(state, state.positionOf(publicKey)),
    isReacting: mempool.of(publicKey).some(({ kind, nonce }) => kind === TX_REACT && nonce >= nextNonce)
  }
}

export const endorsedBy = (state: WorldState, position: number | null): SeenEndorsement[] =>
  endorsementsOf(state)
    .filter(({ lender }) => lender === position)
    .map(({ author, height }) => ({ key: cachedHex(state.agentAt(author).publicKey), height }))

/** Returns the part of `seenBacking` that is the same for every agent. */
export function seenDraw(genesis: Genesis, state: WorldState): Omit<SeenBacking, 'endorsed' | 'isReacting'> | null {
  if (!isBacked(state.config)) return null
  const records = settledAgents(state, genesis.heartbeatTtl)
  const lenders = lendersOf(state, records)
  const chances = chancesOf(records.length, lenders)
  return describeDraw(records.map(identityOf), lenders, chances, position => identityOf(state.agentAt(position)))
}

type Identity = ReturnType<typeof identityOf>

/** @param identityAt names the member at a registry position */
export function describeDraw(
  identities: readonly Identity[],
  lenders: readonly Lender[],
  { tickets, ofProposers }: Chances,
  identityAt: (position: number) => Identity
): Omit<SeenBacking, 'endorsed' | 'isReacting'> {
  const proposers = identities.map((identity, i) => ({ ...identity, chance: Math.round(1000 * ofProposers[i]!) }))
  return {
    tickets,
    proposers,
    lenders: lenders.map(({ position, backs }) => ({
      ...identityAt(position),
      backs: backs.map(({ proposer, reason }) => ({
        key: proposers[proposer]!.key,
        reason,
        share: Math.round((1000 * BACKING_POINTS[reason]) / pointsOf(backs))
      }))
    }))
  }
}
