/**
 * Verifies a peer's proof against the state header that it contains, for a light node. The caller
 * must separately decide whether to trust that header (see `linkStateHeader`).
 */
import { equalBytes, fromUtf8 } from '../encoding/bytes.ts'
import { decode } from '../encoding/codec.ts'
import { inspectStateHeader } from '../light/stateHeader.ts'
import type { InspectedHeader, LightNetwork } from '../light/stateHeader.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { RecentBlocks, State, TransactionList } from '../schema.ts'
import type { BlockRecord } from '../schema.ts'
import { blockHash } from '../crypto/signing.ts'
import { resolvePath, rootOfBranch } from './merkleBranch.ts'
import type { Path, CompositeSchema } from './merkleBranch.ts'
import { eraPath, isRecent, pathInEra, KEYED_RECORDS, recentRecordPath } from './prove.ts'
import type { Claim, StateProof } from './proofSchema.ts'
import { formatPath, parsePath } from './subject.ts'
import type { Subject } from './subject.ts'

/** A value whose Merkle branch is valid. It can be trusted once `stateHeader` is trusted. */
export interface OpenedProof {
  stateHeader: InspectedHeader
  value: unknown
}

export function openClaim(
  schema: CompositeSchema,
  claim: Claim,
  root: Uint8Array
): Result<{ path: Path; value: unknown }> {
  const path = parsePath(fromUtf8(claim.path) ?? '')
  if (path === null) return fail('bad-path')
  const target = resolvePath(schema, path)
  if (!target.ok) return target
  const { gindex, type } = target.value
  const value = decode(type, claim.value)
  if (!value.ok) return value
  const computedRoot = rootOfBranch(type.hashTreeRoot(value.value), gindex, claim.siblings)
  return computedRoot !== null && equalBytes(computedRoot, root)
    ? ok({ path, value: value.value })
    : fail('bad-branch', 'the Merkle branch does not lead to the expected root')
}

/**
 * Verifies a proof's Merkle branches and extracts the value. The caller must still verify the
 * signatures of the returned state header and link it to a trusted state.
 * @returns `other-subject` if the proof is for something other than `subject`
 */
export function openProof(network: LightNetwork, subject: Subject, proof: StateProof): Result<OpenedProof> {
  const inspected = inspectStateHeader(network, proof.header)
  if (!inspected.ok) return inspected
  const value = extractValue(network, subject, proof)
  return value.ok ? ok({ stateHeader: inspected.value, value: value.value }) : value
}

/**
 * Verifies and extracts all or part of an ancestor's record. This is the counterpart of
 * `proveAncestor`.
 * @param claims one claim against the state root or, for an old block, a claim of the era root and
 *   a claim against that root
 */
function openAncestor(
  claims: readonly Claim[],
  root: Uint8Array,
  stateHeight: number,
  height: number,
  part: Path
): Result<unknown> {
  const wrongSubject = fail('other-subject', 'the proof is not for the requested subject')
  const [first, second] = claims
  const recent = isRecent(height, stateHeight)
  if (first === undefined || (second === undefined) !== recent) return wrongSubject
  const outer = openClaim(State, first, root)
  if (!outer.ok) return outer
  if (formatPath(outer.value.path) !== formatPath(recent ? [...recentRecordPath(height), ...part] : eraPath(height)))
    return wrongSubject
  if (second === undefined) return ok(outer.value.value)
  const inner = openClaim(RecentBlocks, second, outer.value.value as Uint8Array)
  if (!inner.ok) return inner
  return formatPath(inner.value.path) === formatPath(pathInEra(height, part)) ? ok(inner.value.value) : wrongSubject
}

export function extractValue(
  network: LightNetwork,
  subject: Subject,
  { header, claim: claims, block: [block] }: StateProof
): Result<unknown> {
  const [claim] = claims
  const wrongSubject = fail('other-subject', 'the proof is not for the requested subject')
  const root = header.header.stateRoot
  if (subject.kind === 'head') return claim === undefined && block === undefined ? ok(header.header) : wrongSubject
  if (subject.kind === 'transaction') {
    if (block === undefined) return wrongSubject
    const hash = blockHash(network.networkId, block.header)
    const inner = openClaim(TransactionList, block.claim, block.header.txRoot)
    if (!inner.ok) return inner
    const isRequestedBlock =
      typeof subject.block === 'number' ? block.header.height === subject.block : equalBytes(hash, subject.block)
    if (!isRequestedBlock || inner.value.path[0] !== subject.index || inner.value.path.length !== 1) return wrongSubject
    if (claim === undefined)
      return equalBytes(hash, blockHash(network.networkId, header.header)) ? ok(inner.value.value) : wrongSubject
    const ancestor = openAncestor(claims, root, header.header.height, block.header.height, ['hash'])
    if (!ancestor.ok) return ancestor
    return equalBytes(ancestor.value as Uint8Array, hash) ? ok(inner.value.value) : wrongSubject
  }
  if (claim === undefined || block !== undefined) return wrongSubject
  if (subject.kind === 'block') {
    const ancestor = openAncestor(claims, root, header.header.height, subject.height, [])
    if (!ancestor.ok) return ancestor
    return (ancestor.value as BlockRecord).height === subject.height ? ancestor : wrongSubject
  }
  if (claims.length > 1) return wrongSubject
  const opened = openClaim(State, claim, root)
  if (!opened.ok) return opened
  const { path, value } = opened.value
  if (subject.kind === 'state') return formatPath(path) === formatPath(subject.path) ? ok(value) : wrongSubject
  const { path: list, key } = KEYED_RECORDS[subject.kind]
  const isRecord = path.length === list.length + 1 && formatPath(path).startsWith(`${formatPath(list)}/`)
  return isRecord && equalBytes((value as Record<string, Uint8Array>)[key]!, subject.key) ? ok(value) : wrongSubject
}
