/**
 * Fuzzes every decoder of untrusted data with random and corrupted bytes: `npm run fuzz -- --inputs
 * 100000 --seed 1`. A decoder must quickly return a value or a typed failure, never throw, and
 * accept only the canonical encoding. Each finding is printed with a command that reproduces it.
 */
import { parseArgs } from 'node:util'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import type { Schema } from '#core/encoding/codec'
import { decodeGenesis } from '#core/chain/genesis'
import { nameFromBytes } from '#core/names'
import { Block, Certificate, EvidencePayload, Genesis, State, Transaction } from '#core/schema'
import { fail } from '#core/result'
import { chunkOf, manifestOf, readChunk, readManifest } from '#core/state/chunks'
import { inspectTransaction } from '#core/transactions/dispatcher'
import { StateIndex, WorldState } from '#core/state/worldState'
import { certificateFor, compose, createNetwork, makeBlock } from '#core/testing/network'
import { sampleOf } from '#core/testing/sample'
import { decodeMessage, encodeMessage, MESSAGES } from '#core/encoding/wire'
import type { MessageName } from '#core/encoding/wire'
import { Random } from '../engine/random.ts'
import { argumentErrorMessage } from '#platform/server/argumentErrors'

/** Time limit for decoding one input. A peer could use a slower input to block the page. */
const SLOW_MS = 10
/**
 * An input counts as slow only after this many slow attempts in a row, to rule out garbage
 * collection pauses.
 */
const SLOW_REPEATS = 3
/**
 * Number of findings that are printed. Further findings rarely add information and are only
 * counted.
 */
const MAX_PRINTED = 10
/** Number of valid samples per decoder from which corrupted inputs are derived. */
const SAMPLES = 64

const NAMES = Object.keys(MESSAGES) as MessageName[]
/** The message kinds that each ingress channel accepts: gossip, requests and replies. */
const INGRESS_CHANNELS = [
  NAMES.filter(name => MESSAGES[name].id < 32),
  NAMES.filter(name => MESSAGES[name].id >= 32 && MESSAGES[name].id < 64),
  NAMES.filter(name => MESSAGES[name].id >= 64)
]
/** A test network that supplies samples with real signatures and states. */
const network = createNetwork(4)

interface Target {
  name: string
  /** Returns a valid encoding to start from. */
  sample(random: Random): Uint8Array
  /**
   * Decodes `bytes` as production code does. This call is timed, and an exception counts as a
   * finding.
   * @returns an untimed check that returns a description of the problem, or null
   */
  read(bytes: Uint8Array): () => string | null
}

/**
 * Checks that a decoded value re-encodes to the same bytes, or that a failure has an error code.
 */
function checkRoundTrip(
  bytes: Uint8Array,
  result: { ok: true; again: Uint8Array } | { ok: false; code: string }
): string | null {
  if (!result.ok) return result.code === '' ? 'a failure has no error code' : null
  return equalBytes(result.again, bytes) ? null : 'a non-canonical encoding was accepted'
}

function schemaTarget<T>(name: string, schema: Schema<T>, valid: () => Uint8Array): Target {
  return {
    name,
    sample: random =>
      random.chance(300) ? valid() : encode(schema, sampleOf(schema, below => random.below(below)) as T),
    read(bytes) {
      const decoded = decode(schema, bytes)
      return () => checkRoundTrip(bytes, decoded.ok ? { ok: true, again: encode(schema, decoded.value) } : decoded)
    }
  }
}

function messageTarget(name: MessageName): Target {
  const schema = MESSAGES[name].schema as unknown as Schema<unknown>
  return {
    name: `message ${name}`,
    sample: random => encodeMessage(name, sampleOf(schema, below => random.below(below)) as never),
    read(bytes) {
      const answers = INGRESS_CHANNELS.map(allowedKinds => decodeMessage(bytes, allowedKinds))
      return () => {
        const problem = answers.map(decoded =>
          checkRoundTrip(
            bytes,
            decoded.ok ? { ok: true, again: encodeMessage(decoded.value.kind, decoded.value.value) } : decoded
          )
        )
        return problem.find(each => each !== null) ?? null
      }
    }
  }
}

const [alice, bob] = network.signers
const transfer = compose.transfer(network.networkId, alice!, 0, bob!.publicKey, 5n, 1n)
const block = makeBlock(network, network.tree.final, { transactions: [transfer] })
const signedBlock = { header: block.header, signature: block.signature, transactions: block.transactions ?? [] }
const second = makeBlock(network, network.tree.final, {
  timestamp: block.header.timestamp + network.genesis.config.blockIntervalMs
})

const genesisTarget: Target = {
  name: 'genesis',
  sample: () => encode(Genesis, network.genesis),
  read(bytes) {
    const decoded = decodeGenesis(bytes)
    return () => checkRoundTrip(bytes, decoded.ok ? { ok: true, again: encode(Genesis, decoded.value) } : decoded)
  }
}

/** Fuzzes transaction payloads, which each transaction kind decodes with its own rule. */
const transactionTarget: Target = {
  name: 'transaction payload',
  sample(random) {
    const kind = random.below(7)
    const payload =
      kind === 5
        ? encode(EvidencePayload, { first: block, second })
        : random.chance(500)
          ? transfer.payload
          : random.bytes(random.below(64))
    return encode(Transaction, { ...transfer, kind, payload })
  },
  read(bytes) {
    const decoded = decode(Transaction, bytes)
    if (!decoded.ok) return () => checkRoundTrip(bytes, decoded)
    const inspected = inspectTransaction(network.networkId, decoded.value)
    return () => {
      if (!inspected.ok) return inspected.code === '' ? 'a failure has no error code' : null
      return inspected.value.length === 0 ? 'a transaction requires no signature' : null
    }
  }
}

const [finalState, manifest] = [network.tree.final.state!, manifestOf(network.tree.final.state!)]

/** Fuzzes snapshot manifests. Only the genuine manifest of the expected state may be accepted. */
const manifestTarget: Target = {
  name: 'manifest of a state',
  sample: () => manifest.bytes,
  read(bytes) {
    const read = readManifest(bytes, finalState.root)
    return () => checkRoundTrip(bytes, read.ok ? { ok: true, again: manifest.bytes } : read)
  }
}

const chunkTarget: Target = {
  name: 'chunk of a state',
  sample: random => chunkOf(finalState, random.pick(manifest.chunkRefs)),
  read(bytes) {
    const read = manifest.chunkRefs.map(place => readChunk(place, bytes))
    return () =>
      checkRoundTrip(
        bytes,
        read.some(({ ok }) => ok)
          ? { ok: true, again: chunkOf(finalState, manifest.chunkRefs[read.findIndex(({ ok }) => ok)]!) }
          : fail('refused')
      )
  }
}

/**
 * Fuzzes stored states. If a state decodes, it must form a Merkle tree with the right root, and its
 * agents and validator sets must be readable.
 */
const snapshotTarget: Target = {
  name: 'state snapshot',
  sample: random => (random.chance(500) ? network.tree.final.state!.encode() : block.state!.encode()),
  read(bytes) {
    const plain = decode(State, bytes)
    if (!plain.ok) return () => checkRoundTrip(bytes, plain)
    const state = WorldState.decode(bytes, new StateIndex())
    return () => {
      if (!equalBytes(state.root, State.hashTreeRoot(plain.value)))
        return 'the state tree and the decoded value have different roots'
      return state.agents().length === plain.value.agents.records.length && state.sets.length > 0
        ? null
        : 'the state tree has different agents from the decoded value, or no validator set'
    }
  }
}

const nameTarget: Target = {
  name: 'name',
  sample: () => network.genesis.agents[0]!.name,
  read(bytes) {
    const name = nameFromBytes(bytes)
    return () => (name === '' ? 'the decoded name is empty' : null)
  }
}

const TARGETS: Target[] = [
  ...NAMES.map(messageTarget),
  genesisTarget,
  manifestTarget,
  chunkTarget,
  schemaTarget('stored block', Block as unknown as Schema<Block>, () => encode(Block, signedBlock)),
  schemaTarget('stored certificate', Certificate as unknown as Schema<Certificate>, () =>
    encode(Certificate, certificateFor(network, network.signers, block))
  ),
  transactionTarget,
  snapshotTarget,
  nameTarget
]

/**
 * Returns a corrupted copy with bytes flipped, overwritten, copied, appended or truncated. It
 * sometimes writes extreme 32-bit values to target SSZ lengths and offsets.
 */
function mutate(bytes: Uint8Array, random: Random): Uint8Array {
  let copy: Uint8Array = bytes.slice()
  for (let times = random.between(1, 4); times > 0 && copy.length > 0; times--) {
    const at = random.below(copy.length)
    const strategy = random.below(6)
    if (strategy === 0) copy[at] = copy[at]! ^ (1 << random.below(8))
    else if (strategy === 1) copy[at] = random.pick([0, 1, 4, 127, 128, 255])
    else if (strategy === 2) copy = copy.slice(0, at)
    else if (strategy === 3) copy = Uint8Array.of(...copy, ...random.bytes(random.below(40)))
    else if (strategy === 4) copy.copyWithin(at, random.below(copy.length), random.below(copy.length))
    else if (at + 4 <= copy.length)
      new DataView(copy.buffer).setUint32(at, random.pick([0, 1, 0xffff_ffff, 0x8000_0000, copy.length, at]), true)
  }
  return copy
}

function generateInput(samples: readonly Uint8Array[], random: Random): Uint8Array {
  const strategy = random.below(10)
  if (strategy === 0) return random.bytes(random.below(300))
  const sample = random.pick(samples)
  // Keep the kind byte, so that the random bytes reach the decoder for that kind.
  if (strategy === 1) return Uint8Array.of(sample[0] ?? 0, ...random.bytes(random.below(300)))
  return strategy === 2 ? sample : mutate(sample, random)
}

/**
 * Decodes one input and measures the lesser of wall-clock time and CPU time. Wall-clock time is
 * inflated on a busy machine, and CPU time by garbage collection on other threads.
 */
function runTimed(target: Target, bytes: Uint8Array): { problem: string | null; ms: number } {
  const before = process.cpuUsage()
  const begun = performance.now()
  let ms = 0
  try {
    const checkResult = target.read(bytes)
    const { user, system } = process.cpuUsage(before)
    ms = Math.min(performance.now() - begun, (user + system) / 1000)
    return { problem: checkResult(), ms }
  } catch (error) {
    return { problem: `threw ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`, ms }
  }
}

/**
 * Tests one input. A slow input is retried up to `SLOW_REPEATS` times in total, and the fastest
 * attempt counts.
 */
function testInput(target: Target, bytes: Uint8Array): { problem: string | null; ms: number } {
  let best = runTimed(target, bytes)
  for (let i = 1; i < SLOW_REPEATS && best.problem === null && best.ms > SLOW_MS; i++) {
    const again = runTimed(target, bytes)
    if (again.problem !== null || again.ms < best.ms) best = again
  }
  return best.problem === null && best.ms > SLOW_MS
    ? { ...best, problem: `took at least ${best.ms.toFixed(1)} ms in each of ${SLOW_REPEATS} attempts` }
    : best
}

const FLAGS = {
  inputs: { type: 'string', default: '100000' },
  seed: { type: 'string', default: '1' },
  only: { type: 'string' },
  help: { type: 'boolean', default: false }
} as const

function readFlags(): { inputs: string; seed: string; only?: string; help: boolean } {
  try {
    return parseArgs({ options: FLAGS }).values
  } catch (error) {
    return exitWithError(argumentErrorMessage(error as Error, Object.keys(FLAGS), 'npm run fuzz -- --help'))
  }
}

const values = readFlags()

function exitWithError(errorMessage: string): never {
  console.error(errorMessage)
  process.exit(2)
}

function integerOption(name: 'inputs' | 'seed', min: number): number {
  const value = Number(values[name])
  return Number.isSafeInteger(value) && value >= min
    ? value
    : exitWithError(`--${name} must be a whole number of at least ${min}, got "${values[name]}".`)
}

if (values.help) {
  console.log(
    `npm run fuzz -- [--inputs 100000] [--seed 1] [--only NAME]\ndecoders: ${TARGETS.map(({ name }) => name).join(', ')}`
  )
  process.exit(0)
}
const inputs = integerOption('inputs', 1)
const seed = integerOption('seed', 0)
const targets = TARGETS.filter(({ name }) => values.only === undefined || name === values.only)
if (targets.length === 0) exitWithError(`Unknown decoder "${values.only ?? ''}". Use --help to list the decoders.`)

let findings = 0
let worst = { ms: 0, target: '', bytes: 0 }
const started = performance.now()
const inputsPerTarget = Math.ceil(inputs / targets.length)
let ran = 0
for (const target of targets) {
  // Each decoder has its own random stream, so that --only reproduces the same inputs.
  const random = new Random(seed * 1000 + TARGETS.indexOf(target))
  const samples = Array.from({ length: SAMPLES }, () => target.sample(random))
  for (let i = 0; i < inputsPerTarget; i++) {
    const bytes = generateInput(samples, random)
    const { problem, ms } = testInput(target, bytes)
    ran++
    if (ms > worst.ms) worst = { ms, target: target.name, bytes: bytes.length }
    if (problem === null) continue
    findings++
    if (findings > MAX_PRINTED) continue
    console.log(
      `${target.name}, input ${i}: ${problem}\n  bytes: ${toHex(bytes.subarray(0, 400))}\n  replay: npm run fuzz -- --inputs ${inputsPerTarget} --seed ${seed} --only '${target.name}'`
    )
  }
}
const seconds = (performance.now() - started) / 1000
console.log(
  `${ran} inputs, ${targets.length} decoders, seed ${seed}: ${findings} findings, ${Math.round(ran / seconds)} inputs/s, slowest ${worst.ms.toFixed(2)} ms (${worst.target}, ${worst.bytes} bytes)`
)
process.exitCode = findings > 0 ? 1 : 0
