/**
 * Proves a channel's head against a state root, or that the state has no such channel.
 *
 * The heads are entries of 64 bytes, which are two leaves, inside some of the state's custom records. A channel that
 * exists is proved by its entry's Merkle branch. Absence is proved by all custom records, which the reader searches.
 * SSZ has no optional field here, so each of the two kinds of proof is a list with one item or none.
 */
import { equalBytes, u32le } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { branchOf, depthOf, pairHash, resolvePath, rootOfBranch } from '../proofs/merkleBranch.ts'
import { proveValue } from '../proofs/prove.ts'
import { formatPath } from '../proofs/subject.ts'
import { openClaim } from '../proofs/verifyProof.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { State } from '../schema.ts'
import { CHANNEL_RECORD_NUMBERS, decodeHeads, findChannel, HEADS_PER_RECORD } from '../state/channels.ts'
import { recordPosition } from '../state/customRecords.ts'
import type { WorldState } from '../state/worldState.ts'
import { ChannelHead } from './schema.ts'
import type { ChannelProof } from './schema.ts'

const RECORDS_PATH = ['social', 'custom']
/** In an entry's branch, the record's number comes after the other entries and the length of the data. */
const NUMBER_SIBLING = depthOf(BigInt(HEADS_PER_RECORD)) + 1

const BAD_PROOF = fail('bad-branch', 'the proof of the channel does not match the final state')

/** A channel's head or, if the state has no such channel, the heads of all others. */
export type ProvedChannel = { head: ChannelHead } | { head: null; others: ChannelHead[] }

/**
 * Returns the generalised index of the parent of an entry's two leaves, or null if there can be no such entry. Such an
 * index numbers a tree's nodes so that the children of n are 2n and 2n + 1.
 */
function entryGindex(record: number, entry: number): bigint | null {
  const data = resolvePath(State, [...RECORDS_PATH, record, 'data'])
  if (!data.ok || entry >= HEADS_PER_RECORD) return null
  // The left child of a list holds its content, and the right one its length.
  const content = data.value.gindex * 2n
  return content * BigInt(HEADS_PER_RECORD) + BigInt(entry)
}

export function proveChannel(state: WorldState, id: Uint8Array): ChannelProof {
  const found = findChannel(state, id)
  if (found === null) {
    const records = proveValue(State, state.view.node, RECORDS_PATH)
    return { present: [], absent: records.ok ? [records.value] : [] }
  }
  // The channel was found in this record, so the record and the entry exist.
  const recordNumber = CHANNEL_RECORD_NUMBERS[Math.floor(found.place / HEADS_PER_RECORD)]!
  const record = recordPosition(state, recordNumber)!
  const entry = found.place % HEADS_PER_RECORD
  const siblings = branchOf(state.view.node, entryGindex(record, entry)!)
  return { present: [{ record, entry, head: found.head, siblings }], absent: [] }
}

/** Verifies a peer's proof about the channel `id`, and returns what it proves. */
export function openChannelProof(
  { present: [present], absent: [absent] }: ChannelProof,
  id: Uint8Array,
  stateRoot: Uint8Array
): Result<ProvedChannel> {
  if (present !== undefined) return isProved(present, id, stateRoot) ? ok({ head: present.head }) : BAD_PROOF
  if (absent === undefined) return BAD_PROOF
  const opened = openClaim(State, absent, stateRoot)
  if (!opened.ok || formatPath(opened.value.path) !== formatPath(RECORDS_PATH)) return BAD_PROOF
  const others = (opened.value.value as State['social']['custom'])
    .filter(({ kind }) => CHANNEL_RECORD_NUMBERS.includes(kind))
    .flatMap(({ data }) => decodeHeads(data))
  return others.some(head => equalBytes(head.id, id)) ? BAD_PROOF : ok({ head: null, others })
}

function isProved(
  { record, entry, head, siblings }: ChannelProof['present'][number],
  id: Uint8Array,
  stateRoot: Uint8Array
): boolean {
  const gindex = entryGindex(record, entry)
  if (gindex === null || !equalBytes(head.id, id)) return false
  const bytes = encode(ChannelHead, head)
  const entryHash = pairHash(bytes.subarray(0, 32), bytes.subarray(32))
  const root = rootOfBranch(entryHash, gindex, siblings)
  if (!root || !equalBytes(root, stateRoot)) return false
  // Users choose the bytes of other records, such as a poll's, and could imitate an entry there. One sibling
  // holds the record's number, so the reader checks that this is one of the channels' records.
  const number = siblings[NUMBER_SIBLING]!.subarray(0, 4)
  return CHANNEL_RECORD_NUMBERS.some(each => equalBytes(u32le(each), number))
}
