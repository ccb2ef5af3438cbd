/**
 * Works out who stands behind a valid proof file: who made its block final, and how few keys could
 * have forged it. Each header is trusted through a link to the one before (stateHeader.ts), and
 * a forger of one link can invent every later header, so the weakest link decides.
 */
import { decodeGenesis } from '../chain/genesis.ts'
import { hasSeat } from '../consensus/anchor.ts'
import { toHex } from '../encoding/bytes.ts'
import { finalisedByVotes } from '../light/finalisedBy.ts'
import type { FinalisedBy } from '../light/finalisedBy.ts'
import { genesisTrust, holdsThird, inspectStateHeader, lightNetwork, linkStateHeader } from '../light/stateHeader.ts'
import type { InspectedHeader, LightNetwork, TrustedState } from '../light/stateHeader.ts'
import { assert } from '../result.ts'
import { isQuorum } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { bytesOf, parseHeader, toStateHeader } from './fileHeaders.ts'
import type { ProofFile } from './proofFile.ts'

/** A link in a proof's chain of headers, and the fewest validators that could have forged it. */
export interface WeakLink {
  /** The height of the header that the link leads to. */
  height: number
  /** The link takes a quorum of a known set, or only a third of an earlier set. */
  kind: 'known-set' | 'third'
  keys: number
  /** The size of the set to which those keys belong. */
  validators: number
}

/**
 * Who stands behind a proof. Forgers can invent blocks and states, and with them a transaction's
 * inclusion and order, a balance or a name. They cannot invent a sender's signature.
 */
export interface ProofBacking {
  /** The block that the proof's last certificate made final. The proved value is in it or an earlier block. */
  height: number
  finalisedBy: FinalisedBy
  /**
   * The fewest keys that could have forged the proof. It is 1 in a room with an authority, which can
   * appoint any validators. It is null if the proof has no link and rests only on its trusted checkpoint.
   */
  fewestKeys: number | null
  /** The authority's public key, or null if the room has none. */
  authority: string | null
  /** The link that takes the fewest keys other than the authority's, or null if none can be forged without it. */
  weakestLink: WeakLink | null
}

/**
 * Counts the heaviest validators other than the authority until their weight is enough.
 * @returns null if all of them together are not enough
 */
function fewestKeysOf(
  set: ValidatorSet,
  authority: string | null,
  isEnough: (weight: number, total: number) => boolean
): number | null {
  const weights = [...set.weights].filter(([key]) => key !== authority).map(([, weight]) => weight)
  let held = 0
  for (const [i, weight] of weights.sort((a, b) => b - a).entries()) {
    held += weight
    if (isEnough(held, set.total)) return i + 1
  }
  return null
}

/** Lists the ways in which validators could have forged the link to `next` without the authority. */
function waysToForge(trusted: TrustedState, next: InspectedHeader, network: LightNetwork): WeakLink[] {
  const authority = network.authority && toHex(network.authority)
  const link = linkStateHeader(trusted, next)
  assert(link.ok, 'every header of a valid proof links to the one before')
  const { kind, set: linkedSet } = link.value
  // The authority has appointed the signers. After a handover, a third of them could also forge the link.
  if (kind === 'anchor' && network.anchor === null) return []
  // A third of any set in the trusted state would have done, not only of the one that this link uses.
  const sets = kind === 'third' ? trusted.sets : [linkedSet]
  const isEnough = kind === 'known-set' ? isQuorum : holdsThird
  return sets.flatMap(set => {
    const keys = hasSeat(network.anchor, set) ? null : fewestKeysOf(set, authority, isEnough)
    return keys === null
      ? []
      : [{ height: next.state.height, kind: kind === 'known-set' ? kind : 'third', keys, validators: set.weights.size }]
  })
}

/** @param file a file that `checkProof` accepts */
export function proofBacking(file: ProofFile): ProofBacking {
  const genesis = decodeGenesis(bytesOf(file.genesis))
  assert(genesis.ok, 'a valid proof has a valid genesis')
  const network = lightNetwork(genesis.value)
  const authority = network.authority === null ? null : toHex(network.authority)
  const headers = file.chain.map((entry, i) => {
    const header = toStateHeader(entry, parseHeader(entry, i))
    const inspected = header === null ? null : inspectStateHeader(network, header)
    assert(inspected?.ok === true, 'every header of a valid proof is consistent')
    return inspected.value
  })

  // A trusted checkpoint is the first header, and needs no link.
  const start = file.checkpoint === null ? genesisTrust(genesis.value) : null
  const links = headers.flatMap((next, i) => {
    const trusted = headers[i - 1]?.state ?? start
    return trusted === null ? [] : [{ trusted, next }]
  })
  const ways = links.flatMap(({ trusted, next }) => waysToForge(trusted, next, network))
  const [weakestLink = null] = ways.sort((a, b) => a.keys - b.keys)
  const canAuthorityForge = authority !== null && links.length > 0

  const last = headers.at(-1)
  assert(last !== undefined, 'a proof has at least one header')
  return {
    height: last.header.certificate.height,
    finalisedBy: finalisedByVotes(last.signedBy, last.signers, network.authority),
    fewestKeys: canAuthorityForge ? 1 : (weakestLink?.keys ?? null),
    authority,
    weakestLink
  }
}
