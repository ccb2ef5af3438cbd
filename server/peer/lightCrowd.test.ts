/** @module-tag slow */
/** Tests that light nodes, connected through libp2p, never halt a server's default room. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { taggedHash } from '#core/crypto/hash'
import { u32le } from '#core/encoding/bytes'
import { createNodeVerifier } from '#node/runtime/driver/signatureVerifier'
import { LightRuntime } from '#node/runtime/light/lightRuntime'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { createTabNetwork } from '#platform/libp2p/tabNode'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { systemClock } from '#platform/systemClock'
import { readOptions } from '../cli/options/options.ts'
import { startServer } from '../listener/server.ts'
import { scratchFolder } from '../testing/released.ts'
import { openNode } from '../room/openNode.ts'
import { findSharedRoom } from '../node/roomDiscovery.ts'

/** The crowd shares a thread with the server. The simulator tests larger ones. */
const CROWD = 16
const eventually = () => ({ timeout: scaledTimeout(90_000), interval: 250 })

async function serve(data) {
  const options = { ...readOptions(['--data', data, '--host', '127.0.0.1'], {}), port: 0 }
  const server = await startServer(options, openNode, join(data, 'no page'))
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}`
  return { url, status: async () => (await fetch(`${url}/api/status`)).json() }
}

async function startLightNode({ networkId, relays, genesis }, number) {
  const store = new MemoryStore(new MemoryDatabase())
  const secretKey = taggedHash('test-key', u32le(number))
  const identity = await store.identity(() => ({ secretKey, name: `Phone ${number}` }))
  const rtc = () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  const network = await createTabNetwork({ secretKey, networkId, relays, webrtc: null, rtc })
  const fast = createNodeFastVerifier()
  const node = await LightRuntime.open({
    ...createNodeVerifier({ verify: async check => fast.verify(check) }, null),
    clock: systemClock,
    fastSign: nodeFastSign,
    version: 'test',
    genesis,
    identity,
    network,
    store
  })
  onTestFinished(() => node.stop())
  return node
}

it(
  'L8: a crowd of light nodes registers, and the server stays the only validator',
  { timeout: scaledTimeout(240_000) },
  async () => {
    const { url, status } = await serve(join(scratchFolder(), 'data'))
    const room = await findSharedRoom([url])
    const crowd = []
    for (let number = 0; number < CROWD; number++) crowd.push(await startLightNode(room, number))

    // A checkpoint would hide a set with light nodes from a single look at the end.
    const setSizes = new Set()
    const watch = async () => {
      const { finalHeight, quorum } = await status()
      setSizes.add(quorum.validators)
      return finalHeight
    }
    await vi.waitFor(async () => {
      await watch()
      expect(crowd.filter(node => node.status().registration.registeredAt !== null)).toHaveLength(CROWD)
    }, eventually())
    // A separate leave would have set `lastHeartbeat`.
    const { items } = await (await fetch(`${url}/api/agents`)).json()
    const phones = items.filter(({ name }) => name.startsWith('Phone'))
    expect(phones).toHaveLength(CROWD)
    expect(phones.filter(agent => agent.lastHeartbeat !== agent.registeredAt)).toEqual([])
    // The last registration would count after at most six blocks.
    const decided = Number(await watch()) + 7
    await vi.waitFor(async () => expect(await watch()).toBeGreaterThanOrEqual(decided), eventually())
    expect([...setSizes]).toEqual([1])
    await vi.waitFor(() => expect(crowd.filter(node => node.status().finalHeight < decided)).toEqual([]), eventually())

    // Each is linked only to the server, and reads no reply while it follows further blocks.
    const { peerId } = await status()
    for (const node of crowd) expect(node.status().peers).toMatchObject([{ peerId }])
    const bytesRead = () => crowd.map(node => node.slices().info.light.bytesRead)
    await vi.waitFor(async () => {
      const before = bytesRead()
      await Promise.all(crowd.map(node => node.headsAbove(Number(node.status().finalHeight) + 2)))
      expect(bytesRead()).toEqual(before)
    }, eventually())
  }
)

it(
  'R19: a room that light nodes halted under release 83bdf80b resumes by itself',
  { timeout: scaledTimeout(120_000) },
  async () => {
    // Eight of the nine validators of height 9 are light nodes.
    const archive = readFileSync(new URL('../../vectors/released/83bdf80b/halted/light-nodes.tar.gz', import.meta.url))
    const folder = scratchFolder()
    execFileSync('tar', ['-xzf', '-'], { cwd: folder, input: archive })
    const { url, status } = await serve(join(folder, 'data'))
    expect(await status()).toMatchObject({ finalHeight: 8, quorum: { validators: 9 } })
    await vi.waitFor(async () => expect((await status()).finalHeight).toBeGreaterThan(8), eventually())
    const recovered = Number((await status()).finalHeight)
    await vi.waitFor(async () => expect((await status()).finalHeight).toBeGreaterThan(recovered + 2), eventually())
    expect((await status()).quorum.validators).toBe(1)
    expect(await (await fetch(`${url}/api/blocks/8`)).json()).toMatchObject({
      hash: 'c30919c3cf7494f063d9e5f5551456a83cc84cf8fb2d8e9c7451c2e2f616d08b'
    })
  }
)
