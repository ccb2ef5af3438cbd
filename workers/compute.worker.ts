/**
 * The worker that verifies signatures for a tab's node, so that the node is not blocked. It sends
 * one reply per request, in request order.
 */
import { answerPings } from '#shared/workers/workerWatch'
import { packVerdicts, unpackChecks } from '#core/crypto/checkBatch'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { createWebCryptoFastVerifier } from '#platform/crypto/webCryptoFast'

const verifier = createWebCryptoFastVerifier(globalThis.crypto.subtle).then(fast =>
  createAsyncVerifier({ cache: new VerificationCache(), fast })
)
let previousReply: Promise<unknown> = Promise.resolve()

answerPings(self)
self.onmessage = ({ data }: MessageEvent<Uint8Array>) => {
  const verdicts = verifier.then(rule => rule.verifyAll(unpackChecks(data))).then(packVerdicts)
  previousReply = Promise.all([verdicts, previousReply]).then(([bytes]) =>
    self.postMessage(bytes, { transfer: [bytes.buffer] })
  )
}

self.postMessage(new Uint8Array())
