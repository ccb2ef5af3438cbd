/**
 * Measures the bytes and time that a light client needs to verify the final head, both from genesis
 * and from a trusted checkpoint stored by an earlier run.
 */
import { encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { HeaderSync } from '#core/light/headerSync'
import { StateHeader } from '#core/light/schema'
import { genesisTrust, inspectStateHeader } from '#core/light/stateHeader'
import type { TrustedState } from '#core/light/stateHeader'
import { assert } from '#core/result'
import { createLightChain } from '#core/testing/lightChain'
import type { LightChain } from '#core/testing/lightChain'
import { prove } from '#core/proofs/prove'
import { StateProof } from '#core/proofs/proofSchema'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { median } from './measure.ts'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const FOUNDERS = 30
const BLOCKS = 10_000
const CHANGES = 10
const SAMPLES = 5
/** The most data that a phone should download before it shows the first value. */
const TARGET_BYTES = 64 * 1024

interface SyncResult {
  bytes: number
  headers: number
  ms: number
  trusted: TrustedState
}

/**
 * Requests headers as a light node does. The time includes decoding, hashing and all signature
 * checks.
 */
function syncFrom(chain: LightChain, from: TrustedState): SyncResult {
  const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
  const began = performance.now()
  const sync = new HeaderSync(chain.network, from)
  let bytes = 0
  for (let query = sync.nextQuery; query !== null; query = sync.nextQuery) {
    const { above, height } = query
    const later = chain.headers.filter(({ header }) => header.height > above)
    const answer = later.filter(({ header }) => header.height <= height).at(-1) ?? later[0]
    const encoded = answer === undefined ? null : encode(StateHeader, answer)
    bytes += encoded?.length ?? 0
    const header = encoded === null ? null : StateHeader.deserialize(encoded)
    if (header !== null) {
      const inspected = inspectStateHeader(chain.network, header)
      assert(
        inspected.ok && inspected.value.checks.every(check => verifier.verify(check)),
        'a state header of the test chain is invalid'
      )
    }
    assert(sync.handleAnswer(header).ok, 'a state header does not follow from the previous one')
  }
  return { bytes, headers: sync.outcome.steps.length, ms: performance.now() - began, trusted: sync.outcome.trusted }
}

export function light(): Report {
  const rows: Row[] = []
  for (const [name, replaced] of [
    ['one of 30 replaced at each of 10 changes', 1],
    ['all 30 replaced at each of 10 changes', FOUNDERS]
  ] as const) {
    const chain = createLightChain({ founders: FOUNDERS, blocks: BLOCKS, changes: CHANGES, replaced })
    const cold = Array.from({ length: SAMPLES }, () => syncFrom(chain, genesisTrust(chain.genesis)))
    const first = cold[0]!
    const before = chain.headers.at(-2)!
    const checkpoint = inspectStateHeader(chain.network, before)
    assert(checkpoint.ok, 'the checkpoint header is invalid')
    const warm = Array.from({ length: SAMPLES }, () => syncFrom(chain, checkpoint.value.state))
    rows.push({
      what: `${name}: ${first.headers} state headers`,
      absolute: `${formatNumber(first.bytes / 1024)} KiB`,
      ratio: formatRatio(first.bytes / TARGET_BYTES)
    })
    rows.push({
      what: '  verified from genesis',
      absolute: formatDuration(median(cold.map(({ ms }) => ms))),
      ratio: ''
    })
    rows.push({
      what: '  one new header after an earlier run',
      absolute: formatDuration(median(warm.map(({ ms }) => ms))),
      ratio: ''
    })
    const proof = prove(
      chain.network.networkId,
      chain.headers.at(-1)!,
      chain.state,
      { kind: 'agent', key: signerAt(3).publicKey },
      () => null
    )
    assert(proof.ok, 'the agent to prove is not registered')
    const { length } = encode(StateProof, proof.value)
    rows.push({
      what: '  one agent with its proof and state header',
      absolute: `${formatNumber(length / 1024)} KiB`,
      ratio: formatRatio(length / TARGET_BYTES)
    })
  }
  return {
    title: `Light client: ${FOUNDERS} validators, ${CHANGES} validator set changes, ${BLOCKS} blocks`,
    ratioOf: 'vs 64 KiB',
    rows
  }
}
