/**
 * `--relive`: a recorded life of this server, lived again by a fresh node with the same key. A node is a pure function of what it takes in, so every effect comes out the same,
 * signatures and blocks included; where one does not, the code is another one than then, or the file was changed.
 */
import { createSigner } from '../src/core/crypto/ed25519'
import { VerificationCache } from '../src/core/crypto/verificationCache'
import { createSyncVerifier } from '../src/core/crypto/verifier'
import { createNodeFast, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { linesInFile } from '../src/platform/headless/fileLines'
import { playBack } from '../src/sim/record'
import { StartError } from './options'
import type { ServerOptions } from './options'
import { openStore } from './server'
import { freshServerIdentity, unlockServerKey } from './serverKey'

const LEGACY_WAKE_UPS = 'Wake-up times were not compared, because the recording was made under earlier recovery rules with other timers.'
const LEGACY_RECOVERY = 'The recording was made under earlier recovery rules: if it includes a stall or a goodbye, replay it with the release that wrote it.'

/** @returns what came of it, in a sentence @throws StartError for a file that is no recording of this server, or that comes out otherwise */
export async function relive(options: ServerOptions, file: string): Promise<string> {
  const store = await openStore(options)
  try {
    await unlockServerKey(store, options)
    const { secretKey } = await store.identity(freshServerIdentity)
    const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFast() })
    // What a server that was killed has not finished of its last line is no line of the file.
    const { core, steps, isLegacy, difference } = play(file, () => playBack(linesInFile(file), { signer: createSigner(secretKey, nodeFastSign), verifier }))
    if (difference !== null)
      throw new StartError(
        `Step ${difference.step} of ${steps} comes out otherwise than recorded: the code has changed since, the file was altered, or the key is another one.${isLegacy ? ` ${LEGACY_RECOVERY}` : ''}`
      )
    const { height, hash } = core.tree.final
    return `${steps} steps lived again, and every one came out the same. Final block #${height}, ${hash}.${isLegacy ? ` ${LEGACY_WAKE_UPS}` : ''}`
  } finally {
    await store.close()
  }
}

function play<T>(file: string, run: () => T): T {
  try {
    return run()
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new StartError(code === undefined ? `${file}: ${message}` : `${file} cannot be read (${code}). Give the file that --record wrote.`)
  }
}
