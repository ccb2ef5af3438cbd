/**
 * Describes the blocks and votes that a full node has verified itself. The host of a class takes
 * everything that it presents as fact from this view.
 */
import type { Equivocation } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { BlockEntry } from '#core/chain/blockTree'
import { rotationPeriod } from '#core/consensus/seatTiming'
import { committeeTurns } from '#core/consensus/committeeTurns'
import type { CommitteeTurn } from '#core/consensus/committeeTurns'
import { blockHash } from '#core/crypto/signing'
import { cachedHex } from '#core/encoding/bytes'
import { chancesOf } from '#core/families/midnight/chances'
import { lenderOf } from '#core/families/midnight/rules'
import { AGENT_PENALISED, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Certificate, Header, Transaction } from '#core/schema'
import { AgentOrdering, aliveAgents } from '#core/state/agentOrdering'
import { seatingOf } from '#core/state/seating'
import type { WorldState } from '#core/state/worldState'
import { payloadOf, TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { AcceptedCheckpoint } from '../chain/checkpointState.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { PRESENCE_SLOTS } from '../network/peerContact.ts'
import { NextDraw } from '../social/nextDraw.ts'

/** Voting weights by public key. */
export type Weights = ReadonlyMap<Hex, number>

export interface VerifiedBlock {
  height: number
  hash: Hex
  proposer: Hex
  rank: number
  /** The block's timestamp, converted from the room's clock to this node's. */
  timestamp: number
  /** The agent whose turn it was (rank 0), or null if the rules name none in advance. */
  leader: Hex | null
  /** The validators whose vote of either kind for this block the node has counted. */
  voters: Hex[]
  /** The validator set of the block's height, or an empty map if the node does not know it. */
  weights: Weights
  /** The signers of the block's own finalisation certificate, or null if it has none. */
  signers: Hex[] | null
  /** Whether a recovery checkpoint finalised the block or is included in it. */
  isRecovery: boolean
  /** The proofs of equivocation in the block. */
  equivocations?: Equivocation[]
  /** The member whose lent ticket gave the block its rank (R22), if any. */
  lender?: Hex
}

/** The tickets in a draw with backing (R22). */
export interface TicketDraw {
  /** Each proposer's own ticket plus its expected part of the lent ones, to three decimals. */
  held: ReadonlyMap<Hex, number>
  tickets: number
  lenders: number
}

export interface FinalityView {
  /** The requested final blocks, oldest first. */
  finals: VerifiedBlock[]
  /** The blocks between the final block and the head, oldest first. */
  pending: VerifiedBlock[]
  /** The block with the most votes in the current round, or null if the round has no block. */
  leading: VerifiedBlock | null
  /** The validator set of the current round. */
  weights: Weights
  /** The validator sets that are already decided for the heights above the final block (R9). */
  decidedSets: { height: number; weights: Weights }[]
  /**
   * The node's last recovery checkpoint. Blocks do not show when it took effect, because it
   * finalises older ones and a later one includes it.
   */
  checkpoint: AcceptedCheckpoint | null
  /** The agents that a final block has penalised. */
  convicted: Hex[]
  /** The agents whose heartbeat is recent enough to vote. It says nothing about those who wait for a seat. */
  alive: Hex[]
  /** The validators from which the node has just received a vote or a presence message. */
  heard?: Hex[]
  /** How long a validator stays in `heard` after its last message. */
  heardForMs?: number
  /** Set while the room is crowded (R20). The turns are predicted from the final block, which is at `height`. */
  committee?: {
    seats: number
    members: number
    rotationBlocks: number
    height: number
    turns: ReadonlyMap<Hex, CommitteeTurn>
  }
  /** Whether the rules name a first proposer, whose block the validators wait for. */
  hasTurns: boolean
  /** The factor by which the node lengthens its waits, because the room's messages are slow. Defaults to 1. */
  patience?: number
  /** The draw after the final block. Unset in a room without backing. */
  draw?: TicketDraw
}

const CONVICTED = new AgentOrdering(({ status }) => (status === AGENT_PENALISED ? 0 : null))
const NO_WEIGHTS: Weights = new Map()
/** A connected validator is heard at least once in this many slots. */
const HEARD_SLOTS = PRESENCE_SLOTS + 1

/** @param above final blocks up to this height are omitted */
export function finalityView(core: NodeCore, above: number): FinalityView {
  const { rounds, tree } = core
  const head = core.head()
  const branch = (from: BlockEntry, downTo: number): VerifiedBlock[] => {
    const blocks: VerifiedBlock[] = []
    for (let at: BlockEntry | undefined = from; at !== undefined && at.height > downTo; at = tree.get(at.parent))
      blocks.unshift(verifiedBlock(core, at))
    return blocks
  }
  const decidedSets: FinalityView['decidedSets'] = []
  const { epochLength, heartbeatTtl, lookahead } = core.genesis
  for (let height = tree.final.height + 1; height <= tree.final.height + (lookahead + 1) * epochLength; height++) {
    const set = rounds.setAt(height)
    if (set !== null) decidedSets.push({ height, weights: set.weights })
  }
  const [leading] = tree.at(rounds.round).toSorted((a, b) => rounds.weights(b).notarised - rounds.weights(a).notarised)
  const state = tree.final.state!
  const turns = committeeTurns(state, core.genesis)
  const heardForMs = HEARD_SLOTS * state.config.slotMs
  return {
    finals: branch(tree.final, above),
    pending: branch(head, tree.final.height),
    leading: leading === undefined ? null : verifiedBlock(core, leading),
    weights: (rounds.setAt(rounds.round) ?? state.currentSet).weights,
    decidedSets,
    checkpoint: core.lastCheckpoint,
    convicted: CONVICTED.atLeast(state).map(({ record }) => cachedHex(record.publicKey)),
    alive: aliveAgents(state, heartbeatTtl).map(({ publicKey }) => cachedHex(publicKey)),
    heard: [...state.currentSet.weights.keys()].filter(key => core.isPresent(key, core.now - heardForMs)),
    heardForMs,
    patience: core.patience,
    draw: ticketDrawAfter(core, state),
    ...(turns !== null && {
      committee: {
        seats: core.genesis.committeeSize,
        members: seatingOf(state)!.members,
        rotationBlocks: rotationPeriod(core.genesis),
        height: state.height,
        turns
      }
    }),
    hasTurns: leaderAfter(core, state) !== null
  }
}

/** Returns the final block's header and certificate, or null if it has no certificate of its own. */
export function finalCertificate({ rounds, tree }: NodeCore): { header: Header; certificate: Certificate } | null {
  const certificate = rounds.peek(tree.final.height)?.finalisation
  return certificate != null && cachedHex(certificate.hash) === tree.final.hash
    ? { header: tree.final.header, certificate }
    : null
}

function ticketDrawAfter(core: NodeCore, parent: WorldState): TicketDraw | undefined {
  const draw = NextDraw.after(core, parent)
  if (draw === null) return undefined
  const { ofProposers, tickets } = chancesOf(draw.proposers.length, draw.lenders)
  const heldAt = (index: number): number => Math.round(1000 * ofProposers[index]! * tickets) / 1000
  const held = new Map(draw.proposers.map(({ publicKey }, index) => [cachedHex(publicKey), heldAt(index)]))
  return { held, tickets, lenders: draw.lenders.length }
}

function leaderAfter(core: NodeCore, parent: WorldState): Hex | null {
  const family = core.rules.familyOf(parent)
  const first = family.voting === 'arrival' ? undefined : family.ranking(parent)[0]
  return first === undefined ? null : cachedHex(first.publicKey)
}

function verifiedBlock(core: NodeCore, entry: BlockEntry): VerifiedBlock {
  const { hash, header, height } = entry
  const record = core.rounds.peek(height)
  const finalisation = record?.finalisation
  const signatures = finalisation != null && cachedHex(finalisation.hash) === hash ? finalisation.signatures : null
  const votes = [
    ...(record?.ballot(VOTE_NOTARISE, hash)?.votes ?? []),
    ...(record?.ballot(VOTE_FINALISE, hash)?.votes ?? []),
    ...(record?.notarisations.get(hash)?.signatures ?? []),
    ...(signatures ?? [])
  ]
  const parent = core.tree.get(entry.parent)?.state
  const lender = lenderOf((parent ?? core.tree.final.state!).config, header)
  return {
    height,
    hash,
    proposer: cachedHex(header.proposer),
    rank: header.rank,
    timestamp: core.localTime(header.timestamp),
    leader: parent == null ? null : leaderAfter(core, parent),
    voters: [...new Set(votes.map(({ voter }) => cachedHex(voter)))],
    weights: core.rounds.setAt(height)?.weights ?? NO_WEIGHTS,
    signers: signatures?.map(({ voter }) => cachedHex(voter)) ?? null,
    equivocations: entry.transactions?.flatMap(transaction => equivocationIn(core, transaction) ?? []),
    ...(lender !== null && { lender: cachedHex(lender) }),
    isRecovery:
      entry.checkpointHeight !== undefined || (entry.transactions ?? []).some(({ kind }) => kind === TX_CHECKPOINT)
  }
}

function equivocationIn({ rules }: NodeCore, transaction: Transaction): Equivocation | null {
  const evidence = payloadOf(transaction, 'evidence')
  if (evidence === null) return null
  const { first, second } = evidence
  const hashes = [first, second].map(({ header }) => cachedHex(blockHash(rules.networkId, header)))
  return { signer: cachedHex(first.header.proposer), height: first.header.height, hashes }
}
