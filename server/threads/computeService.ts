/**
 * Runs in the server's compute thread: verifies batches of signatures and replies once per batch,
 * in order.
 */
import { parentPort } from 'node:worker_threads'
import { packVerdicts, unpackChecks } from '#core/crypto/checkBatch'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

parentPort?.on('message', (bytes: Uint8Array) => {
  const verdicts = packVerdicts(unpackChecks(bytes).map(check => verifier.verify(check)))
  parentPort?.postMessage(verdicts, [verdicts.buffer])
})

parentPort?.postMessage(new Uint8Array())
