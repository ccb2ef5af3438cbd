/**
 * The `--replay` command, which replays a recording of this server on a fresh node with the same
 * key. A node is a pure function of its inputs, so every effect must match, including signatures
 * and blocks. A mismatch means that the code or the file has changed. A recording from an earlier
 * release only has to reach the same final block, and its recoveries are followed.
 */
import { existsSync } from 'node:fs'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { readLines } from '#platform/server/fileLines'
import { playBack } from '#sim/engine/recording'
import type { Playback } from '#sim/engine/recording'
import type { Effect } from '#node/base/messages'
import { StartError } from '../startError.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { storeDirectory } from '../data/dataDirectory.ts'
import { withStore } from '../backup/withStore.ts'
import { freshServerIdentity, unlockServerKey } from '../data/serverKey.ts'

const USE_RECORDED_KEY = 'Give --data the folder of the server that made the recording.'

/** What the operator calls the effects that differ between releases. */
const EFFECT_NAMES: Partial<Record<Effect['type'], string>> = {
  request: 'requests to peers',
  reply: 'replies to peers',
  publish: 'gossip',
  verdict: 'verdicts on gossip',
  store: 'stored votes',
  commit: 'database writes',
  event: 'log events'
}

/**
 * @returns a summary for the operator
 * @throws StartError if the file is not a recording of this server, or the replay diverges
 */
export async function replayRecording(options: ServerOptions, file: string): Promise<string> {
  if (!existsSync(storeDirectory(options.dataDirectory)))
    throw new StartError(`${options.dataDirectory} holds no key. ${USE_RECORDED_KEY}`)
  // A replay needs the current room's key, even if QUORUMBLE_NEW_NETWORK is set for the server.
  return withStore({ ...options, newNetwork: false }, async store => {
    await unlockServerKey(store, options)
    const { secretKey } = await store.identity(freshServerIdentity)
    const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
    let note = ''
    const lines = completeLines(file, () => (note = ' The last line is cut short and was skipped.'))
    const playback = withReadErrors(file, () =>
      playBack(lines, { signer: createSigner(secretKey, nodeFastSign), verifier })
    )
    return describe(playback, options.dataDirectory) + describeFollowed(playback) + note
  })
}

/** Yields the lines of a recording, except for an incomplete last step, as a killed server leaves. */
function* completeLines(file: string, onCutShort: () => void): Generator<string> {
  const lines = readLines(file)
  let next = lines.next()
  const isOnlyLine = next.done === true
  for (; next.done !== true; next = lines.next()) yield next.value
  const last = next.value.trim()
  if (isOnlyLine && last === '') throw new Error('The file is empty. Give the file that --record wrote.')
  // Every step ends with its list of effects.
  if (isOnlyLine || /"effects":\[[^\]]*\]\}$/.test(last)) yield last
  else if (last !== '') onCutShort()
}

/** @throws StartError if the replay has not reproduced the recording */
function describe({ core, steps, difference, earlierRelease }: Playback, dataDirectory: string): string {
  const final = `#${core.tree.final.height}, ${core.tree.final.hash}`
  if (difference === null)
    return (
      `${steps} steps replayed, and all of them match the recording. Final block ${final}.` +
      (earlierRelease === null ? '' : ' Wake-up times were not compared, because an earlier release set other timers.')
    )
  const differs = `Step ${difference.step} of ${steps} differs from the recording`
  if (core.agent(core.publicKey) === null && core.tree.final.height === 0)
    throw new StartError(
      `${differs}, and the key in ${dataDirectory} is not a member of the recorded room. ${USE_RECORDED_KEY}`
    )
  if (earlierRelease === null)
    throw new StartError(`${differs}: the code has changed, the file was altered, or the key is different.`)

  const { chain, differingSteps, differingTypes } = earlierRelease
  const names = new Set(differingTypes.map(type => EFFECT_NAMES[type] ?? 'other effects'))
  const differences =
    `Effects differ in ${differingSteps} of the steps, first in step ${difference.step}` +
    `${names.size === 0 ? '' : ` (${[...names].join(', ')})`}. ` +
    'An earlier release made the recording, and its node set other timers, sent requests at other times and logged other events. An edited file would also differ.'
  if (chain.kind === 'same') return `${steps} steps replayed. Final block ${final}, as in the recording. ${differences}`
  const recorded =
    'block' in chain
      ? `${chain.kind === 'behind' ? 'went on' : 'voted'} to finalise block #${chain.block.height}, ${chain.block.hash}`
      : 'did not finalise that block'
  throw new StartError(
    `The replay ends at final block ${final}, but the recorded node ${recorded}. ${differences} Replay it with that release, and check that ${dataDirectory} holds the recorded server’s key.`
  )
}

function describeFollowed({ earlierRelease }: Playback): string {
  if (earlierRelease === null) return ''
  const { calls, checkpoints } = earlierRelease.followed
  if (calls + checkpoints === 0) return ''
  return (
    ' The server’s recovery decisions were followed from the recording, not reproduced, because this release may ' +
    `decide otherwise (calls to abstain: ${calls}, checkpoints: ${checkpoints}).`
  )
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
