/** What a node tells others of its blocks and rounds. Pure functions of tree and round records. */
import type { BlockEntry, BlockTree } from '../../core/chain/blockTree'
import { toHex } from '../../core/bytes'
import { encode } from '../../core/codec'
import type { Ballot } from '../../core/consensus/ballot'
import type { RankedRounds } from '../../core/consensus/rankedRounds'
import { INLINE_BODY_BYTES, KEPT_FINAL_BLOCKS, MAX_BLOCK_BYTES, MAX_ROUND_ANNOUNCES, MAX_ROUND_CERTIFICATES, MAX_ROUND_VOTES } from '../../core/limits'
import { assert } from '../../core/result'
import { Block, TransactionList } from '../../core/schema'
import type { Announce, Certificate, Header, RoundsReply, Vote } from '../../core/schema'
import type { StoredBlock } from '../ports'
import { subjectsOf } from '../disk/subjects'

/** Parts of a state in one reply, bytes: a slow link carries them before its time is up. */
const CHUNKS_REPLY_BYTES = 768 * 1024
const NOTHING = new Uint8Array(0)

/**
 * What this node knows above `from` and is not final here: proposals with their parents' certificates, votes, certificates (R7). Where not everything fits, the round that is being decided comes first:
 * whoever asks again gets the same answer, and could never go on without it. Then votes and certificates from the newest down, for each settles what is below it, and proposals from the lowest up, for each
 * needs its parent.
 */
export function unfinalised(tree: BlockTree, rounds: RankedRounds, from: number, top: number): RoundsReply {
  // Nothing is in memory below that, whatever a peer asks for.
  const lowest = Math.max(from, tree.final.height - KEPT_FINAL_BLOCKS - 1, 0) + 1
  const heights = Array.from({ length: Math.max(0, top + 1 - lowest) }, (_, i) => lowest + i)
  const decided = heights.filter(height => height < rounds.round)
  const others = heights.filter(height => height > rounds.round)
  const present = heights.filter(height => height === rounds.round)
  const votes = new Map<number, Vote[]>()
  const certificates = new Map<number, Certificate[]>()
  let [voteRoom, certificateRoom] = [MAX_ROUND_VOTES, MAX_ROUND_CERTIFICATES]
  for (const height of [...present, ...decided.reverse(), ...others]) {
    const record = rounds.peek(height)
    if (record === undefined) continue
    const proofs = [...(record.finalisation === null ? [] : [record.finalisation]), ...record.notarisations.values()].slice(0, certificateRoom)
    const cast = mostAgreed([...record.notarise.values(), ...record.finalise.values()], voteRoom)
    certificateRoom -= proofs.length
    voteRoom -= cast.length
    certificates.set(height, proofs)
    votes.set(height, cast)
  }
  const announces = new Map<number, Announce[]>()
  const room = { bytes: 6 * MAX_BLOCK_BYTES, count: MAX_ROUND_ANNOUNCES }
  // Half of the room at most, or a flood of headers would leave none for what they rest on.
  for (const height of present) announces.set(height, announcesAt(tree, rounds, height, room, MAX_ROUND_ANNOUNCES / 2))
  for (const height of heights) if (height !== rounds.round) announces.set(height, announcesAt(tree, rounds, height, room, room.count))
  const ascending = <T>(parts: ReadonlyMap<number, T[]>): T[] => heights.flatMap(height => parts.get(height) ?? [])
  return { announces: ascending(announces), votes: ascending(votes), certificates: ascending(certificates) }
}

/**
 * The best ranks first; where there are more than fit, those that this node has executed, and then those with the most votes: anybody can claim a rank.
 * @param room what is left of it, and taken from it
 */
function announcesAt(tree: BlockTree, rounds: RankedRounds, height: number, room: { bytes: number; count: number }, most: number): Announce[] {
  const entries = tree.at(height).filter(entry => entry.invalid === null)
  const votes = rounds.peek(height)?.notarise
  const isRun = ({ state }: BlockEntry): number => (state === null ? 0 : 1)
  const votesFor = ({ hash }: BlockEntry): number => votes?.get(hash)?.size ?? 0
  const places = Math.min(most, room.count)
  const chosen =
    entries.length <= places
      ? entries
      : entries.sort((a, b) => isRun(b) - isRun(a) || votesFor(b) - votesFor(a) || a.header.rank - b.header.rank).slice(0, places)
  const announces: Announce[] = []
  for (const entry of chosen.sort((a, b) => a.header.rank - b.header.rank)) {
    if (room.bytes <= 0) break
    const announce = announceOf(tree, rounds, entry)
    room.bytes -= 512 + (announce.body[0] === undefined ? 0 : INLINE_BODY_BYTES)
    room.count--
    announces.push(announce)
  }
  return announces
}

/** Votes by hash in their order; where there are too many, those for the hashes with the most: a liar votes for many that nobody else does. */
function mostAgreed(byHash: readonly Ballot[], room: number): Vote[] {
  const all = byHash.reduce((sum, { size }) => sum + size, 0)
  const chosen = all <= room ? byHash : [...byHash].sort((a, b) => b.size - a.size)
  return chosen.flatMap(({ votes }) => votes).slice(0, room)
}

/**
 * R2, R7: a proposal always travels with its parent's certificate, where there is one.
 * @param asked false: it is told to everybody at once, so where all speak together only the first in line adds its body
 */
export function announceOf(tree: BlockTree, rounds: RankedRounds, entry: BlockEntry, asked = true): Announce {
  const parent = tree.get(entry.parent)
  const proof = parent === undefined ? null : rounds.parentProof(parent)
  const body = entry.transactions
  // A tentative block is all that those have who are cut off with its maker.
  const compact = !asked && entry.height <= rounds.round && entry.header.rank > 0 && parent?.state != null && tree.rules.familyOf(parent.state).compact
  const inline = body !== null && !compact && TransactionList.value_serializedSize(body) <= INLINE_BODY_BYTES
  return { header: entry.header, signature: entry.signature, parentCertificate: proof === null ? [] : [proof], body: inline ? [body] : [] }
}

/** Whole blocks as far as they fit into one reply. */
export function bodies(entries: readonly (BlockEntry | undefined)[]): Block[] {
  let room = 4 * MAX_BLOCK_BYTES - 4096
  return entries
    .filter(entry => entry?.transactions != null)
    .map(entry => wholeBlock(entry!))
    .filter(block => (room -= Block.value_serializedSize(block) + 4) > 0)
}

export function wholeBlock(entry: BlockEntry): Block {
  assert(entry.transactions !== null, 'the body is here')
  return { header: entry.header, signature: entry.signature, transactions: entry.transactions }
}

/** Parts of a state as far as they fit into one reply; empty where there is none, or no room. */
export function chunks(roots: readonly Uint8Array[], chunkOf: (root: string) => Uint8Array | null): Uint8Array[] {
  let room = CHUNKS_REPLY_BYTES
  return roots.map(root => {
    const bytes = room > 0 ? chunkOf(toHex(root)) : null
    room -= bytes?.length ?? 0
    return bytes ?? NOTHING
  })
}

/** By header, which names its body: nodes of one process that hold the very same block share its row. */
const rows = new WeakMap<Header, { signature: Uint8Array; row: StoredBlock }>()

export function storedBlock(entry: BlockEntry): StoredBlock {
  const block = wholeBlock(entry)
  const known = rows.get(block.header)
  if (known?.signature === block.signature) return known.row
  const row = { hash: entry.hash, height: entry.height, bytes: encode(Block, block), subjects: subjectsOf(block) }
  rows.set(block.header, { signature: block.signature, row })
  return row
}
