/**
 * Builds the replies and announcements that a node sends about its blocks and rounds. These are
 * pure functions of the block tree and the round records.
 */
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { toHex } from '#core/encoding/bytes'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import { LEADING_RANKS } from '#core/consensus/reserveProposers'
import {
  INLINE_BODY_BYTES,
  RETAINED_FINAL_BLOCKS,
  MAX_BLOCK_BYTES,
  MAX_ROUND_ANNOUNCES,
  MAX_ROUND_CERTIFICATES,
  MAX_ROUND_VOTES
} from '#core/limits'
import { Block, TransactionList } from '#core/schema'
import type { Announce, Certificate, RoundsReply, Vote } from '#core/schema'
import { wholeBlock } from '../storage/storedBlock.ts'
import type { PeerGaps } from './roundDigest.ts'

/**
 * The size at which a reply stops taking more state chunks. A slow link can deliver this much
 * before the request times out.
 */
const CHUNKS_REPLY_BYTES = 768 * 1024
const NO_BYTES = new Uint8Array(0)

/**
 * Collects the proposals (with their parents' certificates), votes and certificates that this node
 * has above height `from` (R7).
 *
 * If they do not all fit, the current round has priority, because a repeated request gets the same
 * reply and the peer cannot make progress without that round. Votes and certificates follow from
 * the newest down, since each one settles the heights below it. Proposals follow from the lowest
 * up, since each one needs its parent.
 * @param gaps limits the reply to what the peer lacks
 */
export function buildRoundsReply(
  tree: BlockTree,
  rounds: RankedRounds,
  from: number,
  top: number,
  gaps?: PeerGaps
): RoundsReply {
  // Nothing below this height is in memory, even if the peer asks for it.
  const lowest = Math.max(from, tree.final.height - RETAINED_FINAL_BLOCKS - 1, 0) + 1
  const heights = Array.from({ length: Math.max(0, top + 1 - lowest) }, (_, i) => lowest + i)
  const decided = heights.filter(height => height < rounds.round)
  const later = heights.filter(height => height > rounds.round)
  const current = heights.filter(height => height === rounds.round)
  const votes = new Map<number, Vote[]>()
  const certificates = new Map<number, Certificate[]>()
  let votesLeft = MAX_ROUND_VOTES
  let certificatesLeft = MAX_ROUND_CERTIFICATES
  for (const height of [...current, ...decided.reverse(), ...later]) {
    const record = rounds.peek(height)
    if (record === undefined) continue
    const proofs = [...(record.finalisation === null ? [] : [record.finalisation]), ...record.notarisations.values()]
      .filter(proof => gaps?.needsCertificate(proof) ?? true)
      .slice(0, certificatesLeft)
    const ballots = [...record.notarise.values(), ...record.finalise.values()]
    const cast = selectVotes(
      ballots.map(ballot => gaps?.neededVotes(ballot.votes) ?? ballot.votes),
      votesLeft
    )
    certificatesLeft -= proofs.length
    votesLeft -= cast.length
    certificates.set(height, proofs)
    votes.set(height, cast)
  }
  const announces = new Map<number, Announce[]>()
  const budget = { bytes: 6 * MAX_BLOCK_BYTES, count: MAX_ROUND_ANNOUNCES }
  // The current round may use at most half of the reply's block announcements. A flood of headers
  // in that round therefore cannot crowd out the ancestor blocks.
  for (const height of current)
    announces.set(height, announcesAt(tree, rounds, height, budget, MAX_ROUND_ANNOUNCES / 2, gaps))
  for (const height of heights)
    if (height !== rounds.round) announces.set(height, announcesAt(tree, rounds, height, budget, budget.count, gaps))
  const ascending = <T>(parts: ReadonlyMap<number, T[]>): T[] => heights.flatMap(height => parts.get(height) ?? [])
  return { announces: ascending(announces), votes: ascending(votes), certificates: ascending(certificates) }
}

/**
 * Returns the announcements for one height, best rank first. If there are too many, it prefers
 * blocks that this node has executed and then blocks with more votes, because any node can claim a
 * rank.
 * @param budget the space left in the reply, which this function reduces
 */
function announcesAt(
  tree: BlockTree,
  rounds: RankedRounds,
  height: number,
  budget: { bytes: number; count: number },
  max: number,
  gaps?: PeerGaps
): Announce[] {
  const entries = tree.at(height).filter(entry => entry.invalid === null && (gaps?.needsBlock(entry) ?? true))
  const votes = rounds.peek(height)?.notarise
  const executed = ({ state }: BlockEntry): number => (state === null ? 0 : 1)
  const votesFor = ({ hash }: BlockEntry): number => votes?.get(hash)?.size ?? 0
  const limit = Math.min(max, budget.count)
  const chosen =
    entries.length <= limit
      ? entries
      : entries
          .sort((a, b) => executed(b) - executed(a) || votesFor(b) - votesFor(a) || a.header.rank - b.header.rank)
          .slice(0, limit)
  const announces: Announce[] = []
  const provenParents = new Set<string>()
  for (const entry of chosen.sort((a, b) => a.header.rank - b.header.rank)) {
    if (budget.bytes <= 0) break
    // A reply to a digest lists the certificates that the peer lacks on their own.
    const isRepeat = gaps !== undefined || (provenParents.has(entry.parent) && rounds.isLargeRoom(height))
    provenParents.add(entry.parent)
    const announce = { ...announceOf(tree, rounds, entry), ...(isRepeat && { parentCertificate: [] }) }
    budget.bytes -= 512 + (announce.body[0] === undefined ? 0 : INLINE_BODY_BYTES)
    budget.count--
    announces.push(announce)
  }
  return announces
}

/**
 * Returns votes grouped by block hash. If there are too many, it prefers the hashes with the most
 * votes, because a Byzantine node can vote for many hashes that no other node supports.
 */
function selectVotes(byHash: readonly (readonly Vote[])[], budget: number): Vote[] {
  const all = byHash.reduce((sum, { length }) => sum + length, 0)
  const chosen = all <= budget ? byHash : [...byHash].sort((a, b) => b.length - a.length)
  return chosen.flat().slice(0, budget)
}

/**
 * Builds the announcement of a block. It includes the parent's certificate, so that a peer that
 * missed the parent's votes can still accept the block (R2, R7).
 * @param isRequested false for a broadcast. If all proposers broadcast at the same time, only the
 *   first-ranked one includes its body. In a large room only the first few include the certificate,
 *   because a node that lacks it polls (R7) before a worse block may get votes.
 */
export function announceOf(tree: BlockTree, rounds: RankedRounds, entry: BlockEntry, isRequested = true): Announce {
  const parent = tree.get(entry.parent)
  const proof = parent === undefined ? null : rounds.parentProof(parent)
  const body = entry.transactions
  const compact = !isRequested && entry.header.rank > 0 && !rounds.savesTraffic && isSimultaneous(tree, rounds, entry)
  const inline = body !== null && !compact && TransactionList.value_serializedSize(body) <= INLINE_BODY_BYTES
  const omitsProof = !isRequested && isReserveProposal(tree, rounds, entry)
  return {
    header: entry.header,
    signature: entry.signature,
    parentCertificate: proof === null || omitsProof ? [] : [proof],
    body: inline ? [body] : []
  }
}

/**
 * Whether all proposers of the block's height propose at the same time. That does not apply to a
 * tentative block (one built without a quorum), because the nodes on its proposer's side of a
 * partition have no other block to build on.
 */
function isSimultaneous(tree: BlockTree, rounds: RankedRounds, entry: BlockEntry): boolean {
  const state = tree.get(entry.parent)?.state
  return entry.height <= rounds.round && state != null && tree.rules.familyOf(state).compact
}

/** Whether a large room needs this proposal only if its leading proposals fail. */
export function isReserveProposal(tree: BlockTree, rounds: RankedRounds, entry: BlockEntry): boolean {
  return entry.header.rank >= LEADING_RANKS && rounds.isLargeRoom(entry.height) && isSimultaneous(tree, rounds, entry)
}

/** Returns as many complete blocks as fit into one reply. */
export function blocksForReply(entries: readonly (BlockEntry | undefined)[]): Block[] {
  let budget = 4 * MAX_BLOCK_BYTES - 4096
  return entries
    .filter(entry => entry?.transactions != null)
    .map(entry => wholeBlock(entry!))
    .filter(block => (budget -= Block.value_serializedSize(block) + 4) > 0)
}

/**
 * Returns as many state chunks as fit into one reply. A chunk that is unknown or does not fit is
 * returned as empty bytes.
 */
export function chunksForReply(
  roots: readonly Uint8Array[],
  chunkOf: (root: string) => Uint8Array | null
): Uint8Array[] {
  let budget = CHUNKS_REPLY_BYTES
  return roots.map(root => {
    const bytes = budget > 0 ? chunkOf(toHex(root)) : null
    budget -= bytes?.length ?? 0
    return bytes ?? NO_BYTES
  })
}
