import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createSyncVerifier } from '#core/crypto/verifier'
import { MEMBERSHIP_INVITED } from '#core/consensus/validatorSet'
import { createGenesis } from '#core/chain/genesis'
import { encodeMessage } from '#core/encoding/wire'
import { Genesis } from '#core/schema'
import type { Clock } from '#node/clock'
import { peerIdOfPublicKey } from '#node/peerIds'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import { Hub, TestClock } from '#node/testing/inMemoryPorts'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { createRecorder, playBack } from './recording.ts'
import { SIM_EPOCH_MS } from './simGenesis.ts'

const settle = (): Promise<void> => new Promise(resolve => setImmediate(resolve))
const fast = createNodeFastVerifier()
const cache = new VerificationCache()
const verifier = createAsyncVerifier({ cache, fast: { verify: async check => fast.verify(check) } })
const syncVerifier = createSyncVerifier({ cache, fast })

interface LiveNode {
  secret: Uint8Array
  lines: string[]
  backend: MemoryDatabase
  runtime: NodeRuntime
}

async function openLive(
  clock: Clock,
  hub: Hub,
  genesis: Uint8Array,
  index: number,
  backend = new MemoryDatabase(),
  isRelay = false
): Promise<LiveNode> {
  const secret = new Uint8Array(32).fill(index + 1)
  const lines: string[] = []
  const runtime = await NodeRuntime.open({
    store: new MemoryStore(backend),
    network: hub.member(`peer ${index}`),
    identity: { secretKey: secret, name: `Agent ${index}` },
    genesis,
    role: 'full',
    isRelay,
    clock,
    verifier,
    fastSign: nodeFastSign,
    version: 'test',
    onInput: createRecorder(line => lines.push(line), index)
  })
  return { secret, lines, backend, runtime }
}

function replay(secret: Uint8Array, lines: readonly string[], node: number) {
  const signer = createSigner(secret, nodeFastSign)
  return playBack(lines, { signer, verifier: syncVerifier, node })
}

describe('recording a live node', () => {
  it(
    'replays four nodes from one recording file, and each node reproduces its original outputs and final block',
    { tags: 'slow' },
    async () => {
      const clock = new TestClock(settle, SIM_EPOCH_MS)
      const hub = new Hub(clock)
      const founders = [0, 1, 2, 3].map(i => ({
        publicKey: createSigner(new Uint8Array(32).fill(i + 1)).publicKey,
        name: `Agent ${i}`
      }))
      const genesis = encode(
        Genesis,
        createGenesis({ name: 'recorded', time: SIM_EPOCH_MS, salt: new Uint8Array(32), founders })
      )
      const nodes: LiveNode[] = []
      for (let i = 0; i < 4; i++) nodes.push(await openLive(clock, hub, genesis, i))
      await clock.runFor(8_000)
      // Reading a node's views must not change its state.
      nodes[0]!.runtime.slices()
      void nodes[1]!.runtime.submit({ kind: 'transfer', to: toHex(founders[2]!.publicKey), amount: '5' })
      await clock.runFor(5_000)
      // One node stops and restarts from its store, which starts a new recording.
      await nodes[3]!.runtime.stop()
      await clock.runFor(3_000)
      const restarted = await openLive(clock, hub, genesis, 3, nodes[3]!.backend)
      await clock.runFor(6_000)

      const file = nodes.flatMap(live => live.lines)
      for (const [i, { secret, runtime, lines }] of nodes.entries()) {
        const playback = replay(secret, file, i)
        expect(playback.difference).toBeNull()
        expect(playback.steps).toBe(lines.length - 1)
        const { chain } = runtime.slices()
        expect(playback.core.tree.final.height).toBeGreaterThanOrEqual(i === 3 ? 4 : 8)
        expect(chain.blocks.some(block => block.hash === playback.core.tree.final.hash)).toBe(true)
      }
      const restartedPlayback = replay(restarted.secret, restarted.lines, 3)
      expect(JSON.parse(restarted.lines[0]!).stored).not.toBeNull()
      expect(restartedPlayback.difference).toBeNull()
      expect(restartedPlayback.core.tree.final.height).toBeGreaterThanOrEqual(8)
      for (const { runtime } of [...nodes.slice(0, 3), restarted]) await runtime.stop()

      // Removing an input changes the replay, and the first differing step is reported.
      const lines = [...nodes[0]!.lines]
      const at = lines.findIndex(line => line.includes('"kind":"vote"'))
      lines.splice(at, 1)
      expect(replay(nodes[0]!.secret, lines, 0).difference?.step).toBeGreaterThanOrEqual(at)
      // A replay with a different key also differs.
      expect(replay(nodes[1]!.secret, nodes[0]!.lines, 0).difference).not.toBeNull()
    }
  )

  it('replays a server that has listed its light followers, which are not among its inputs', async () => {
    const clock = new TestClock(settle, SIM_EPOCH_MS)
    const hub = new Hub(clock)
    const founders = [{ publicKey: createSigner(new Uint8Array(32).fill(1)).publicKey, name: 'Ada' }]
    const genesis = createGenesis({ name: 'listed', time: SIM_EPOCH_MS, salt: new Uint8Array(32), founders })
    const { secret, lines, runtime } = await openLive(clock, hub, encode(Genesis, genesis), 0, undefined, true)
    await clock.runFor(1000)
    const phone = createSigner(new Uint8Array(32).fill(9)).publicKey
    const peerId = peerIdOfPublicKey(phone)
    const server = hub.members.get('peer 0')
    server.onLinks([{ peerId, transport: 'websocket', since: clock.now(), isFollower: true, feed: 'headers' }])
    const reply = await server.onRequest(peerId, encodeMessage('lightListRequest', { limit: 8 }))
    expect(reply).toEqual(encodeMessage('lightListReply', { count: 1, keys: [phone] }))
    await runtime.stop()
    expect(replay(secret, lines, 0).difference).toBeNull()
  })

  it('produces the original transaction when it replays an invitation that was recorded in an older format', async () => {
    const clock = new TestClock(settle, SIM_EPOCH_MS)
    const publicKey = createSigner(new Uint8Array(32).fill(1)).publicKey
    const rules = {
      name: 'invited',
      time: SIM_EPOCH_MS,
      salt: new Uint8Array(32),
      membership: MEMBERSHIP_INVITED,
      authority: publicKey
    }
    const { secret, lines, runtime } = await openLive(
      clock,
      new Hub(clock),
      encode(Genesis, createGenesis({ ...rules, founders: [{ publicKey, name: 'Ada' }] })),
      0
    )
    await clock.runFor(3000)
    const guest = createSigner(new Uint8Array(32).fill(9)).publicKey
    // The releases that wrote that format put no noise into their signatures.
    const input = runtime.input.bind(runtime)
    runtime.input = given => input(given.intent ? { ...given, intent: { ...given.intent, noise: undefined } } : given)
    const sent = runtime.submit({ kind: 'invite', publicKey: toHex(guest), name: 'Bob' })
    await clock.runFor(6000)
    expect(await sent).toMatchObject({ ok: true })
    await runtime.stop()
    const legacyLines = lines.map(line => {
      const step = JSON.parse(line)
      if (step.input?.type !== 'submit') return line
      return JSON.stringify({
        ...step,
        input: { ...step.input, intent: { kind: 'invite', publicKey: { $bytes: toHex(guest) }, name: 'Bob' } }
      })
    })
    expect(legacyLines).not.toEqual(lines)
    expect(replay(secret, legacyLines, 0).difference).toBeNull()
    expect(replay(secret, legacyLines, 0).core.agent(guest)).not.toBeNull()
  })

  it('replays an automatic and a forced checkpoint that release 83bdf80b applied before storing them', () => {
    const file = new URL('../../../vectors/released/83bdf80b/recording/recovery.jsonl.br', import.meta.url)
    const lines = brotliDecompressSync(readFileSync(file)).toString().split('\n')
    const { core, earlierRelease } = replay(new Uint8Array(32).fill(1), lines, 0)
    expect(core.tree.final.hash).toBe('0ec92bbb47c66806e06875f03b691fc7f95d78c0d4eee9714b0d6c92583a4379')
    expect(earlierRelease).toMatchObject({ chain: { kind: 'same' }, followed: { checkpoints: 2 } })
  })

  it('follows a forced restart that release 9675733 stored only at its next timer', () => {
    const file = new URL('../../../vectors/released/9675733/recording/forced-restart.jsonl.br', import.meta.url)
    const lines = brotliDecompressSync(readFileSync(file)).toString().split('\n')
    const { core, earlierRelease } = replay(new Uint8Array(32).fill(1), lines, 0)
    expect(core.tree.final.hash).toBe('8ed68f9e2de4a248dad0e2f196fc1318455f14d800fb283469dfbaddcec1a82f')
    expect(earlierRelease).toMatchObject({ chain: { kind: 'same' }, followed: { checkpoints: 1 } })
  })

  it('rejects input that is not a recording', () => {
    const options = { signer: createSigner(new Uint8Array(32).fill(1)), verifier: syncVerifier }
    expect(() => playBack([], options)).toThrow('no entries for node 0')
    expect(() => playBack(['{"n":0,"t":1,"input":{"type":"tick"},"effects":[]}'], options)).toThrow(
      'lacks its header line'
    )
    expect(() => playBack(['{"quorumble":"recording","version":9}'], options)).toThrow('version 2')
  })
})
