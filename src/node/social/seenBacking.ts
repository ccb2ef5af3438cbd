/** Reads the next draw of a room with backing for an agent or a bot. */
import type { SeenBacking } from '#agent/script/backing'
import { cachedHex } from '#core/encoding/bytes'
import { settledAgents } from '#core/families/common'
import { BACKING_POINTS, lendersOf, pointsOf } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import { isBacked } from '#core/families/midnight/rules'
import { nameFromBytes } from '#core/names'
import type { AgentRecord } from '#core/schema'
import { endorsementsOf } from '#core/state/endorsements'
import type { WorldState } from '#core/state/worldState'
import { TX_REACT } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore'

const identityOf = ({ publicKey, name }: AgentRecord) => ({
  key: cachedHex(publicKey),
  name: nameFromBytes(name) ?? ''
})

/** @returns null if the block after this state is drawn without backing */
export function seenBacking({ genesis, publicKey, mempool }: NodeCore, state: WorldState): SeenBacking | null {
  if (!isBacked(state.config)) return null
  const records = settledAgents(state, genesis.heartbeatTtl)
  const lenders = lendersOf(state, records)
  const { tickets, ofProposers } = chancesOf(records.length, lenders)
  const proposers = records.map((record, i) => ({ ...identityOf(record), chance: Math.round(1000 * ofProposers[i]!) }))
  const own = state.positionOf(publicKey)
  const nextNonce = state.agent(publicKey)?.nonce ?? 0
  return {
    tickets,
    proposers,
    lenders: lenders.map(({ position, backs }) => ({
      ...identityOf(state.agentAt(position)),
      backs: backs.map(({ proposer, reason }) => ({
        key: proposers[proposer]!.key,
        reason,
        share: Math.round((1000 * BACKING_POINTS[reason]) / pointsOf(backs))
      }))
    })),
    endorsed: endorsementsOf(state)
      .filter(({ lender }) => lender === own)
      .map(({ author, height }) => ({ key: cachedHex(state.agentAt(author).publicKey), height })),
    isReacting: mempool.of(publicKey).some(({ kind, nonce }) => kind === TX_REACT && nonce >= nextNonce)
  }
}
