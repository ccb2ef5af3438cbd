/**
 * The `--replay` command, which replays a recording of this server on a fresh node with the same
 * key. A node is a pure function of its inputs, so every effect must match, including signatures
 * and blocks. A mismatch means that the code or the file has changed.
 */
import { createSigner } from '../../src/core/crypto/ed25519'
import { VerificationCache } from '../../src/core/crypto/verificationCache'
import { createSyncVerifier } from '../../src/core/crypto/verifier'
import { createNodeFastVerifier, nodeFastSign } from '../../src/platform/crypto/nodeFast'
import { readLines } from '../../src/platform/server/fileLines'
import { playBack } from '../../src/sim/engine/recording'
import { StartError } from './startError'
import type { ServerOptions } from './options'
import { openStore } from '../server'
import { freshServerIdentity, unlockServerKey } from '../node/serverKey'

const LEGACY_WAKE_UPS =
  'Wake-up times were not compared, because the recording was made under earlier recovery rules with other timers.'
const LEGACY_RECOVERY =
  'The recording was made under earlier recovery rules: if it includes a stall or a goodbye, replay it with the release that wrote it.'

/**
 * @returns a summary for the operator
 * @throws StartError if the file is not a recording of this server, or the replay diverges
 */
export async function replayRecording(options: ServerOptions, file: string): Promise<string> {
  const store = await openStore(options)
  try {
    await unlockServerKey(store, options)
    const { secretKey } = await store.identity(freshServerIdentity)
    const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
    // An incomplete last line, as a killed server leaves behind, is ignored.
    const { core, steps, isLegacy, difference } = withReadErrors(file, () =>
      playBack(readLines(file), { signer: createSigner(secretKey, nodeFastSign), verifier })
    )
    if (difference !== null)
      throw new StartError(
        `Step ${difference.step} of ${steps} differs from the recording: the code has changed, the file was altered, or the key is different.${isLegacy ? ` ${LEGACY_RECOVERY}` : ''}`
      )
    const { height, hash } = core.tree.final
    return `${steps} steps replayed, and all of them match the recording. Final block #${height}, ${hash}.${isLegacy ? ` ${LEGACY_WAKE_UPS}` : ''}`
  } finally {
    await store.close()
  }
}

function withReadErrors<T>(file: string, run: () => T): T {
  try {
    return run()
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new StartError(
      code === undefined
        ? `${file}: ${message}`
        : `${file} cannot be read (${code}). Give the file that --record wrote.`
    )
  }
}
