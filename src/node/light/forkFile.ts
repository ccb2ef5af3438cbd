/**
 * Exports two conflicting certificates as a file. The evidence can be verified without trusting the
 * node that wrote it.
 */
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { StateHeader } from '#core/light/schema'
import { Genesis } from '#core/schema'
import type { Genesis as GenesisValue } from '#core/schema'
import { blockHash, networkIdOf } from '#core/crypto/signing'

const FORK_FORMAT = 'quorumble-fork-1'

/**
 * Formats the fork recorded by a `TrustTracker` as JSON. `known` and `other` each hold a block hash
 * and its state header in hex. `liars` lists the public keys that signed both certificates. That
 * list may be short or empty if the certificates come from different validator sets.
 */
export function formatForkFile(
  genesis: GenesisValue,
  { known, other }: { known: StateHeader; other: StateHeader }
): string {
  const networkId = networkIdOf(genesis)
  const describeHeader = (header: StateHeader) => ({
    hash: toHex(blockHash(networkId, header.header)),
    header: toHex(encode(StateHeader, header))
  })
  const signers = (header: StateHeader): string[] => header.certificate.signatures.map(({ voter }) => toHex(voter))
  const otherSigners = new Set(signers(other))
  const equivocators = signers(known).filter(voter => otherSigners.has(voter))
  const file = {
    format: FORK_FORMAT,
    network: toHex(networkId),
    genesis: toHex(encode(Genesis, genesis)),
    height: known.header.height,
    known: describeHeader(known),
    other: describeHeader(other),
    liars: equivocators
  }
  return `${JSON.stringify(file, null, 1)}\n`
}
