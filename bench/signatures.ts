/**
 * Measures the CPU time that each implementation needs to create or verify one signature or VRF
 * proof.
 */
import { createSigner } from '../src/core/crypto/ed25519'
import type { SignatureCheck } from '../src/core/crypto/ed25519'
import { createInsecureSigner } from '../src/core/crypto/insecureSigner'
import { NOBLE_CURVE } from '../src/core/crypto/publicCurve'
import { hashToScalar, bigIntToBytes } from '../src/core/crypto/scalars'
import { vrfProver } from '../src/core/crypto/secretKey'
import { VerificationCache } from '../src/core/crypto/verificationCache'
import { createSyncVerifier } from '../src/core/crypto/verifier'
import type { SyncFastVerifier } from '../src/core/crypto/verifier'
import { verifyVrf } from '../src/core/crypto/vrf'
import { voteBytes } from '../src/core/crypto/signing'
import { createNetwork, voteFor } from '../src/core/testing/network'
import { createNodeFastVerifier, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { loadSodiumMultiply } from '../src/platform/server/sodiumMultiply'
import { cpuTimeOnce, timeInterleaved } from './measure'
import { formatDuration, formatRatio } from './report'
import type { Report } from './report'

/**
 * Signatures per round. The number is small so that most rounds of the slowest implementation
 * finish before the process is preempted.
 */
const SIGNATURES = 8
const BUDGET_MS = 20_000

/**
 * Creates one vote per validator, each for a different height. Votes are the signatures that a node
 * verifies most often.
 */
function createVoteChecks(): SignatureCheck[] {
  const network = createNetwork(SIGNATURES)
  return network.signers.map((signer, i) => {
    const vote = voteFor(network, signer, { height: i + 1, hashBytes: network.networkId })
    return { publicKey: vote.voter, message: voteBytes(network.networkId, vote), signature: vote.signature }
  })
}

function checkAll(
  checks: readonly SignatureCheck[],
  fast: SyncFastVerifier | null,
  expected: boolean,
  cache = new VerificationCache()
): void {
  const verifier = createSyncVerifier({ cache, fast })
  for (const check of checks)
    if (verifier.verify(check) !== expected)
      throw new Error('a signature check returned the wrong result, so the timings would be meaningless')
}

/**
 * Runs the elliptic-curve arithmetic of one signature verification in plain JavaScript, without
 * WebAssembly.
 */
function commitWithLibrary({ publicKey, message, signature }: SignatureCheck): void {
  NOBLE_CURVE.keyCommitment(
    signature.subarray(32),
    bigIntToBytes(hashToScalar(signature.subarray(0, 32), publicKey, message)),
    publicKey
  )
}

export async function signatures(): Promise<Report> {
  const checks = createVoteChecks()
  const forged = checks.map((check, i) => ({ ...check, message: checks[(i + 1) % SIGNATURES]!.message }))
  const fast = createNodeFastVerifier()
  const warm = new VerificationCache()
  const seed = new Uint8Array(32).fill(1)
  const [tab, server, simulator] = [createSigner(seed), createSigner(seed, nodeFastSign), createInsecureSigner(seed)]
  const proveWithSodium = vrfProver(seed, await loadSodiumMultiply())
  const messages = checks.map(check => check.message)
  const proofs = messages.map(message => tab.prove(message))
  const cases: [what: string, run: () => void][] = [
    ['verify: node:crypto', () => checkAll(checks, fast, true)],
    ['verify: own WebAssembly', () => checkAll(checks, null, true)],
    ['verify: @noble/ed25519', () => checks.forEach(commitWithLibrary)],
    ['verify: cached result', () => checkAll(checks, fast, true, warm)],
    ['verify: forged, rechecked under ZIP215', () => checkAll(forged, fast, false)],
    ['sign: @noble/ed25519 (tab)', () => messages.forEach(message => tab.sign(message))],
    ['sign: node:crypto (server)', () => messages.forEach(message => server.sign(message))],
    ['sign: own WebAssembly (simulator)', () => messages.forEach(message => simulator.sign(message))],
    ['VRF prove: @noble/ed25519 (tab)', () => messages.forEach(message => tab.prove(message))],
    ['VRF prove: libsodium (server)', () => messages.forEach(message => proveWithSodium(message))],
    ['VRF prove: own WebAssembly (simulator)', () => messages.forEach(message => simulator.prove(message))],
    [
      'VRF verify: own WebAssembly',
      () => messages.forEach((message, i) => verifyVrf(tab.publicKey, message, proofs[i]!))
    ]
  ]
  const measured = timeInterleaved(
    cases.map(([, run]) => run),
    BUDGET_MS,
    cpuTimeOnce
  ).map(ms => ms / SIGNATURES)
  return {
    title: 'Signatures and VRF proofs: CPU time of one operation',
    ratioOf: 'vs node:crypto verify',
    rows: cases.map(([what], i) => ({
      what,
      absolute: formatDuration(measured[i]!),
      ratio: formatRatio(measured[i]! / measured[0]!)
    }))
  }
}
