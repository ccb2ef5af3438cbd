/** The worker that verifies proof files for the page. */
import { expose } from 'comlink'
import { LISTENING } from '../src/bridge/workers/retryingWorker'
import { createWebCryptoFastVerifier } from '../src/platform/crypto/webCryptoFast'
import { ProofChecker } from '../src/tab/proofChecker'

expose(new ProofChecker(createWebCryptoFastVerifier(globalThis.crypto.subtle)))
self.postMessage(LISTENING)
