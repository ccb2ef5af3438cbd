/** The worker that verifies proof files for the page. */
import { expose } from 'comlink'
import { LISTENING } from '#shared/workers/retryingWorker'
import { answerPings } from '#shared/workers/workerWatch'
import { createWebCryptoFastVerifier } from '#platform/crypto/webCryptoFast'
import { ProofChecker } from '#tab/proofChecker'

answerPings(self)
expose(new ProofChecker(createWebCryptoFastVerifier(globalThis.crypto.subtle)))
self.postMessage(LISTENING)
