/** Proves a channel's head against a state root, or that the state has no such channel. */
import { equalBytes, u32le } from '../encoding/bytes'
import { encode } from '../encoding/codec'
import { branchOf, depthOf, pairHash, resolvePath, rootOfBranch } from '../proofs/merkleBranch'
import { proveValue } from '../proofs/prove'
import { formatPath } from '../proofs/subject'
import { openClaim } from '../proofs/verifyProof'
import { fail, ok } from '../result'
import type { Result } from '../result'
import { State } from '../schema'
import { CHANNEL_RECORD_NUMBERS, decodeHeads, findChannel, HEADS_PER_RECORD } from '../state/channels'
import { recordPosition } from '../state/customRecords'
import type { WorldState } from '../state/worldState'
import { ChannelHead } from './schema'
import type { ChannelProof } from './schema'

const RECORDS_PATH = ['social', 'custom']
/** In an entry's branch, the record's number comes after the other entries and the length of the data. */
const NUMBER_SIBLING = depthOf(BigInt(HEADS_PER_RECORD)) + 1

const BAD_PROOF = fail('bad-branch', 'the proof of the channel does not match the final state')

/** A channel's head or, if the state has no such channel, the heads of all others. */
export type ProvedChannel = { head: ChannelHead } | { head: null; others: ChannelHead[] }

/** Returns the generalised index of the parent of an entry's two leaves. */
function entryGindex(record: number, entry: number): bigint | null {
  const data = resolvePath(State, [...RECORDS_PATH, record, 'data'])
  return data.ok && entry < HEADS_PER_RECORD ? data.value.gindex * 2n * BigInt(HEADS_PER_RECORD) + BigInt(entry) : null
}

export function proveChannel(state: WorldState, id: Uint8Array): ChannelProof {
  const found = findChannel(state, id)
  if (found === null) {
    const records = proveValue(State, state.view.node, RECORDS_PATH)
    return { present: [], absent: records.ok ? [records.value] : [] }
  }
  const record = recordPosition(state, CHANNEL_RECORD_NUMBERS[Math.floor(found.place / HEADS_PER_RECORD)]!)!
  const entry = found.place % HEADS_PER_RECORD
  const siblings = branchOf(state.view.node, entryGindex(record, entry)!)
  return { present: [{ record, entry, head: found.head, siblings }], absent: [] }
}

export function openChannelProof(
  { present: [present], absent: [absent] }: ChannelProof,
  id: Uint8Array,
  stateRoot: Uint8Array
): Result<ProvedChannel> {
  if (present !== undefined) return isProved(present, id, stateRoot) ? ok({ head: present.head }) : BAD_PROOF
  const opened = absent === undefined ? BAD_PROOF : openClaim(State, absent, stateRoot)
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
  const bytes = encode(ChannelHead, head)
  const root = gindex && rootOfBranch(pairHash(bytes.subarray(0, 32), bytes.subarray(32)), gindex, siblings)
  if (!root || !equalBytes(root, stateRoot) || !equalBytes(head.id, id)) return false
  // Users choose the bytes of other records, such as a poll's, and could imitate an entry there.
  const number = siblings[NUMBER_SIBLING]!.subarray(0, 4)
  return CHANNEL_RECORD_NUMBERS.some(each => equalBytes(u32le(each), number))
}
