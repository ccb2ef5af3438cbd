import type { LabFetch } from '#shared/lab/lab'
import { blockHash } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { VOTE_FINALISE, type RoundsReply } from '#core/schema'
import type { NodeCore } from '#node/full/nodeCore'

/** Lists the blocks and votes in a reply that the node does not have yet and still needs. */
export function* newsIn(
  { announces, votes }: RoundsReply,
  { tree, rounds }: Pick<NodeCore, 'tree' | 'rounds'>,
  networkId: Uint8Array
): Generator<{ kind: LabFetch['kind']; hash: string; signer: Uint8Array }> {
  for (const { header } of announces) {
    if (header.height <= tree.final.height) continue
    const hash = toHex(blockHash(networkId, header))
    if (tree.get(hash) === undefined) yield { kind: 'block', hash, signer: header.proposer }
  }
  for (const vote of votes) {
    const hash = toHex(vote.hash)
    if (vote.height <= tree.final.height || rounds.peek(vote.height)?.ballot(vote.kind, hash)?.has(toHex(vote.voter)))
      continue
    yield { kind: vote.kind === VOTE_FINALISE ? 'final' : 'vote', hash, signer: vote.voter }
  }
}
