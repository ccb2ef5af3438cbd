/**
 * Records the inputs of a live node and replays them. A node is a pure function of its inputs, so a
 * replay produces the same effects, byte for byte. A recording contains no secret key, so the
 * caller must supply the node's key to replay it.
 *
 * The format is one line of JSON per step. The first line describes how the node was opened. Each
 * other line is `{n, t, input, effects}`: the node's number, its clock (ms since 1970), the input
 * (with messages as canonical bytes in hex), and one hash per effect.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import type { Signer } from '#core/crypto/ed25519'
import type { SyncVerifier } from '#core/crypto/verifier'
import { decodeGenesis } from '#core/chain/genesis'
import { checkName, nameToBytes } from '#core/names'
import { InvitePayload } from '#core/schema'
import { networkIdOf } from '#core/crypto/signing'
import { TX_INVITE } from '#core/transactions/dispatcher'
import type { Personality } from '#core/opinions/personalities'
import { messageBytes, MESSAGES } from '#core/encoding/wire'
import type { Message, MessageName } from '#core/encoding/wire'
import { ANY_MEMBER, Ingress, isRejection, LazyMessage } from '#node/network/ingress'
import type { Effect, Input, Intent } from '#node/base/messages'
import { NodeCore } from '#node/full/nodeCore'
import type { NodeOptions } from '#node/full/nodeOptions'
import type { Stored } from '#node/ports'
import type { Opening } from '#node/full/opening'
import { composeIntent } from '#node/transactions/payloads'
import { EarlierRecording, firstDifference } from './earlierRecording.ts'
import type { EarlierReleaseReport } from './earlierRecording.ts'
import { fromPlain, hashOf, toPlain } from './recordedStep.ts'
import type { RecordedStep } from './recordedStep.ts'
import { RECOVERY_REVISION } from './recoveryRevision.ts'
import { wrongFileMessage } from './wrongFile.ts'

/** Version of the recording format. */
const VERSION = 2

// --------------------------------------------------------------------------------------- recording

/**
 * @param write receives each line, without a line terminator
 * @param node identifies the node when several write to one file
 * @returns a callback for `RuntimeOptions.onInput`
 */
export function createRecorder(
  write: (line: string) => void,
  node = 0
): (input: Input | Opening, now: number, effects: readonly Effect[]) => void {
  return (input, now, effects) => {
    if (input.type === 'open')
      write(
        JSON.stringify({
          quorumble: 'recording',
          version: VERSION,
          recoveryRevision: RECOVERY_REVISION,
          n: node,
          t: now,
          name: input.name,
          role: input.role,
          anchorAfterMs: input.anchorAfterMs,
          recovery: input.recovery,
          renewsRules: input.renewsRules,
          isRelay: input.isRelay,
          isTab: input.isTab,
          isRestored: input.isRestored,
          closedUpTo: input.closedUpTo,
          personality: input.personality,
          stateHeaders: input.stateHeaders.map(toHex),
          genesis: toHex(input.genesis),
          stored: toPlain(input.stored)
        })
      )
    else write(JSON.stringify({ n: node, t: now, input: toPlain(encodeMessages(input)), effects: effects.map(hashOf) }))
  }
}

/** Replaces the message in an input with its encoded bytes, which are its only canonical form. */
function encodeMessages(input: Input): unknown {
  if (input.type === 'gossip' || input.type === 'feed' || input.type === 'request')
    return { ...input, message: { kind: input.message.kind, bytes: messageBytes(input.message) } }
  if (input.type === 'reply' && input.result.ok)
    return {
      ...input,
      result: { ok: true, value: { kind: input.result.value.kind, bytes: messageBytes(input.result.value) } }
    }
  return input
}

// ----------------------------------------------------------------------------------------- playing

export interface PlaybackOptions extends Omit<
  NodeOptions,
  | 'genesis'
  | 'name'
  | 'role'
  | 'personality'
  | 'stateHeaders'
  | 'anchorAfterMs'
  | 'recovery'
  | 'renewsRules'
  | 'isRelay'
  | 'isTab'
  | 'isRestored'
  | 'closedUpTo'
> {
  /** The signer of the recorded node. */
  signer: Signer
  /**
   * Verifies the signatures of recorded messages, which are checked in the same way as messages
   * from the network.
   */
  verifier: SyncVerifier
  /** The number of the node to replay. Defaults to 0. */
  node?: number
}

export interface Playback {
  /** The node in its state after the last step. */
  core: NodeCore
  steps: number
  /**
   * How the replay compares with a recording from an earlier release, or null for a recording from
   * this release. The times of an earlier release's wake-ups are not compared.
   */
  earlierRelease: EarlierReleaseReport | null
  /**
   * The first effect that differs from the recording, or null if all match. Steps count from 1 and
   * effects from 0.
   */
  difference: { step: number; effect: number } | null
}

interface Progress extends Omit<Playback, 'earlierRelease'> {
  earlier: EarlierRecording | null
}

/**
 * Feeds the recorded inputs to a fresh node and compares every effect with the recording.
 * @throws Error with a user-facing message if the lines are not a recording of this node
 */
export function playBack(lines: Iterable<string>, { node = 0, verifier, ...options }: PlaybackOptions): Playback {
  let playback: Progress | null = null
  let lineNumber = 0
  for (const line of lines) {
    lineNumber++
    if (line.trim() === '') continue
    const step = readStep(line, lineNumber)
    if ((step.n ?? 0) !== node) continue
    if (step.quorumble !== undefined) {
      const revision = Number(step.recoveryRevision ?? 0)
      const earlier = revision === RECOVERY_REVISION ? null : new EarlierRecording(revision)
      const core = openRecordedNode(step, { ...options, ...earlier?.nodeOptions })
      playback = { core, steps: 0, earlier, difference: null }
    } else if (playback === null) throw new Error('The recording lacks its header line.')
    else {
      const recorded = { now: Number(step.t), input: fromPlain(step.input) as Input, effects: step.effects as string[] }
      for (const due of playback.earlier?.readAhead.add(recorded) ?? [recorded]) replayStep(playback, due, verifier)
    }
  }
  if (playback === null) throw new Error(`The recording has no entries for node ${node}.`)
  for (const step of playback.earlier?.readAhead.remaining ?? []) replayStep(playback, step, verifier)
  const { earlier, ...outcome } = playback
  return { ...outcome, earlierRelease: earlier?.report(outcome.core) ?? null }
}

function readStep(line: string, lineNumber: number): Record<string, unknown> {
  const wrongFile = lineNumber === 1 ? wrongFileMessage(line, 'recording') : null
  if (wrongFile !== null) throw new Error(wrongFile)
  let step: Record<string, unknown> | null
  try {
    step = JSON.parse(line) as typeof step
  } catch {
    throw new Error(`Line ${lineNumber} of the recording is not valid JSON.`)
  }
  if (step === null || (step.quorumble === undefined && (!step.input || !Array.isArray(step.effects))))
    throw new Error(`Line ${lineNumber} is not a step of a recording. Give the file that --record wrote.`)
  return step
}

function openRecordedNode(
  step: Record<string, unknown>,
  options: Omit<PlaybackOptions, 'verifier' | 'node'>
): NodeCore {
  if (step.quorumble !== 'recording' || step.version !== VERSION)
    throw new Error(`The file is not a recording in format version ${VERSION}.`)
  const genesis = decodeGenesis(fromHex(String(step.genesis)) ?? new Uint8Array(0))
  if (!genesis.ok) throw new Error(`The recording's genesis is invalid: ${genesis.detail}`)
  const recordedOptions = {
    genesis: genesis.value,
    name: String(step.name),
    role: step.role as NonNullable<NodeOptions['role']>,
    // Recordings from earlier releases lack these fields.
    anchorAfterMs: step.anchorAfterMs as NodeOptions['anchorAfterMs'],
    recovery: step.recovery as NodeOptions['recovery'],
    renewsRules: step.renewsRules === true,
    isRelay: step.isRelay === true,
    isTab: step.isTab === true,
    isRestored: step.isRestored === true,
    closedUpTo: Number(step.closedUpTo ?? 0),
    personality: step.personality as Personality,
    stateHeaders: (step.stateHeaders as string[]).map(header => fromHex(header)!)
  }
  const opened = NodeCore.open(
    { ...options, ...recordedOptions },
    fromPlain(step.stored) as Stored | null,
    Number(step.t)
  )
  if (!opened.ok) throw new Error(`The recording's store cannot be opened: ${opened.detail}`)
  return opened.value
}

function replayStep(playback: Progress, step: RecordedStep, verifier: SyncVerifier): void {
  const { core, earlier } = playback
  playback.steps++
  const input = inputOf(core, step.input, verifier)
  const effects = earlier?.handle(core, { ...step, input }) ?? core.handle(input, step.now)
  const effect = earlier?.compare(effects, step.effects) ?? firstDifference(effects.map(hashOf), step.effects)
  if (effect !== -1) playback.difference ??= { step: playback.steps, effect }
}

function inputOf(core: NodeCore, input: Input, verifier: SyncVerifier): Input {
  if (input.type === 'gossip' || input.type === 'feed' || input.type === 'request')
    return { ...input, message: admit(core, input.message, verifier) } as Input
  if (input.type === 'reply' && input.result.ok)
    return { ...input, result: { ok: true, value: admit(core, input.result.value, verifier) } } as Input
  return input.type === 'submit' ? { ...input, intent: intentOf(input.intent) } : input
}

/**
 * Converts an invitation from the format of an early server build, which recorded it as separate
 * fields. All other recorded transaction requests (intents) are returned unchanged.
 */
function intentOf(recorded: Intent | { kind: 'invite'; publicKey: Uint8Array; name: string }): Intent {
  if (recorded.kind !== 'invite') return recorded
  const name = checkName(recorded.name)
  return composeIntent(TX_INVITE, InvitePayload, {
    publicKey: recorded.publicKey,
    name: nameToBytes(name.ok ? name.value : '')
  })
}

/** Stored recordings can hold these retired requests. Each is replayed as its successor, which has the same fields. */
const SUCCESSORS: Partial<Record<string, MessageName>> = {
  witnessRequest: 'packedWitnessRequest',
  channelRequest: 'signedChannelRequest'
}

/**
 * Decodes and verifies a recorded message.
 * @param recorded the `{kind, bytes}` that replaced the message in the recording
 */
function admit(core: NodeCore, recorded: unknown, verifier: SyncVerifier): Message {
  const { kind, bytes } = recorded as { kind: MessageName; bytes: Uint8Array }
  const successor = SUCCESSORS[kind]
  if (successor !== undefined)
    return admit(core, { kind: successor, bytes: bytes.with(0, MESSAGES[successor].id) }, verifier)
  if (!(kind in MESSAGES)) throw new Error(`The recording contains a message of unknown kind "${kind}".`)
  const ingress = new Ingress({
    networkId: networkIdOf(core.genesis),
    finalHeight: () => 0,
    setAt: () => ANY_MEMBER,
    isAgent: () => true
  })
  const { opened } = new LazyMessage(core.networkId, bytes, [kind])
  const admitted = ingress.admitSync(opened, check => verifier.verify(check))
  if (isRejection(admitted)) throw new Error(`The recording contains a message that fails validation: ${admitted.code}`)
  return admitted
}
