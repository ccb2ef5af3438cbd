/** Reports who voted for a block, and verifies its certificate again on request. */
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { anchorOf, hasSeat } from '#core/consensus/anchor'
import { certificateChecks, checkCertificate } from '#core/consensus/certificates'
import { verifyZip215 } from '#core/crypto/ed25519'
import { blockHash, transactionRoot } from '#core/crypto/signing'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Certificate } from '#core/schema'
import { quorumWeight } from '#core/state/worldState'
import type { ValidatorSet, WorldState } from '#core/state/worldState'
import type { ApiResult } from '#shared/apiResult'
import type { CertificateCheck, ValidatorVotes } from '#shared/chain/blockVotes'
import { stateAt } from '../queries/findBlock.ts'
import type { FoundBlock } from '../queries/findBlock.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'

/** @param parent the displayed block's parent, if it has left the tree */
const stateBefore = (core: NodeCore, height: number, parent: BlockEntry | null): WorldState | null =>
  parent?.height === height - 1 ? parent.state : stateAt(core, height - 1)

/**
 * Returns the validator set that a certificate was counted against, or null if this node no longer
 * has it. The state before the block still names the set after the node has discarded it, or after
 * a recovery checkpoint has replaced it within the same epoch.
 */
export function signingSet(core: NodeCore, certificate: Certificate, parent: BlockEntry | null): ValidatorSet | null {
  const decided = core.rounds.setAt(certificate.height)
  if (decided !== null && checkCertificate(certificate, decided) === null) return decided
  const earlier = stateBefore(core, certificate.height, parent)?.currentSet
  return earlier !== undefined && checkCertificate(certificate, earlier) === null ? earlier : decided
}

/** @returns the block's validators, or an empty list if this node no longer has their set */
export function validatorVotes(core: NodeCore, found: FoundBlock): ValidatorVotes[] {
  const { block, parent, notarisation, finalisation } = found
  const { height } = block.header
  if (height === 0) return []
  const hash = toHex(blockHash(core.networkId, block.header))
  const certificates = [finalisation, notarisation].filter(each => each?.height === height) as Certificate[]
  const set =
    certificates[0] === undefined
      ? (core.rounds.setAt(height) ?? stateBefore(core, height, parent)?.currentSet)
      : signingSet(core, certificates[0], parent)
  const record = core.rounds.peek(height)
  const votersOf = (kind: number) =>
    new Set(
      [
        ...(record?.ballot(kind, hash)?.votes ?? []),
        ...(certificates.find(each => each.kind === kind)?.signatures ?? [])
      ].map(({ voter }) => toHex(voter))
    )
  const committed = votersOf(VOTE_FINALISE)
  const notarised = votersOf(VOTE_NOTARISE)
  const ballots = [...(record?.notarise.values() ?? [])]
  const voteOf = (voter: string): ValidatorVotes['vote'] => {
    if (committed.has(voter)) return 'commit'
    if (notarised.has(voter)) return 'notarise'
    return ballots.some(ballot => ballot.has(voter)) ? 'other' : 'none'
  }
  return Array.from(set?.weights ?? [], ([publicKey, weight]) => ({
    publicKey,
    name: nameOf(core, fromHex(publicKey)!),
    weight,
    vote: voteOf(publicKey)
  }))
}

/** Follows parent hashes from the certified block down to `block`. Copies bypass the hash caches. */
function coversBlock(core: NodeCore, certificate: Certificate, { header, transactions }: FoundBlock['block']): boolean {
  let named = certificate.hash
  for (let height = certificate.height; height > header.height; height--) {
    const descendant = core.tree.get(toHex(named))?.header
    if (descendant === undefined || !equalBytes(blockHash(core.networkId, { ...descendant }), named)) return false
    named = descendant.parent
  }
  return (
    equalBytes(blockHash(core.networkId, { ...header }), named) &&
    equalBytes(transactionRoot([...transactions]), header.txRoot)
  )
}

/** Verifies every signature of a block's commit votes, without the verification cache. */
export function checkFinalisation(
  core: NodeCore,
  { block, parent, finalisation }: FoundBlock
): ApiResult<CertificateCheck> {
  if (finalisation === null)
    return {
      ok: false,
      code: 'no-certificate',
      message: `This node has no certificate of commit votes for block ${block.header.height}. Choose a newer final block.`
    }
  const signers = new Set(
    certificateChecks(core.networkId, finalisation)
      .filter(check => verifyZip215(check))
      .map(({ publicKey }) => toHex(publicKey))
  )
  const set = signingSet(core, finalisation, parent)
  const anchor = anchorOf(core.genesis)
  return {
    ok: true,
    value: {
      certifiedHeight: finalisation.height,
      signatures: finalisation.signatures.length,
      validSigners: signers.size,
      weight: set && {
        signed: [...signers].reduce((sum, signer) => sum + (set.weights.get(signer) ?? 0), 0),
        total: set.total,
        needed: quorumWeight(set.total)
      },
      ...(set !== null && hasSeat(anchor, set) && { hasAnchorVote: signers.has(anchor!) }),
      coversBlock: coversBlock(core, finalisation, block)
    }
  }
}
