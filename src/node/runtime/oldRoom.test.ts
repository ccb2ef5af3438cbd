/** @module-tag slow */
/**
 * Counts the work that a node does for each block in a room with many departed visitors. The node is a
 * real runtime with a subscriber, on a virtual clock.
 */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import type { Update } from '#shared/views/update'
import { decodeRowDeltas, encodeRowDeltas } from '#shared/workers/changedRows'
import { taggedHash } from '#core/crypto/hash'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { networkIdOf } from '#core/crypto/signing'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { toHex, u32le } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { nameToBytes } from '#core/names'
import { Genesis, Transaction } from '#core/schema'
import { TEST_TIME } from '#core/testing/network'
import { signMarkedRegistration } from '#core/transactions/lightRegistration'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import { OLD_ROOM_SERVER, storeOldRoom, visitorKey } from '#scripts/test/fixtures/oldRoom'
import { SNAPSHOT_EVERY } from '../storage/snapshotManager.ts'
import { Hub, TestClock } from '../testing/inMemoryPorts.ts'
import { NodeRuntime } from './nodeRuntime.ts'

const fast = createNodeFastVerifier()
const ARRIVAL_EVERY = 8

async function openRoom(visitors: number) {
  const store = new MemoryStore()
  const { genesis } = await storeOldRoom(store, { visitors, endsAt: TEST_TIME })
  const clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  const node = await NodeRuntime.open({
    store,
    network: new Hub(clock).member('server'),
    identity: OLD_ROOM_SERVER,
    genesis: encode(Genesis, genesis),
    role: 'archive',
    keepsStandings: true,
    clock,
    verifier: createAsyncVerifier({
      cache: new VerificationCache(),
      fast: { verify: async check => fast.verify(check) }
    }),
    fastSign: nodeFastSign,
    version: 'test'
  })
  onTestFinished(() => node.stop())

  /** Finalises blocks while light nodes register, and asks for what a server's clients routinely ask for. */
  async function pass(blocks: number): Promise<void> {
    const from = node.status().finalHeight
    for (let height = from; height < from + blocks; height++) {
      if (height % ARRIVAL_EVERY === 0) {
        const signer = createInsecureSigner(taggedHash('newcomer', u32le(height)), nodeFastSign)
        const registration = signMarkedRegistration(networkIdOf(genesis), nameToBytes('Newcomer'), signer)
        expect(await node.handIn(encode(Transaction, registration), true)).toMatchObject({ ok: true })
      }
      while (node.status().finalHeight <= height) await clock.runFor(500)
      node.finality(height)
    }
  }
  return { node, store, pass }
}

/** Makes each visitor's record count its reads. A record that a block replaces is no longer counted. */
function countReads(node: NodeRuntime, visitors: number): { count: number } {
  const reads = { count: 0 }
  const { records } = node.chain.tree.final.state!.view.agents
  for (let position = 1; position <= visitors; position++) {
    const treeNode = records.getReadonly(position).node as unknown as { value: unknown }
    const { value } = treeNode
    Object.defineProperty(treeNode, 'value', { get: () => (reads.count++, value) })
  }
  return reads
}

/** Returns the work for the blocks from one snapshot to the next, after the node has settled. */
async function workIn(visitors: number) {
  const { node, store, pass } = await openRoom(visitors)
  let sentBytes = 0
  let agents: AgentView[] = []
  const page = decodeRowDeltas(({ slices }: Update) => void (agents = slices.agents ?? agents))
  node.subscribe(
    encodeRowDeltas(update => {
      sentBytes += JSON.stringify(update).length
      return page(structuredClone(update))
    })
  )
  await node.watchSocial(true)
  // The first summary of arrivals indexes the names.
  await pass(3 * ARRIVAL_EVERY)

  sentBytes = 0
  const records = countReads(node, visitors)
  const chunks = vi.spyOn(store, 'chunk')
  const snapshots = vi.spyOn(store, 'snapshots')
  await pass(SNAPSHOT_EVERY)
  const work = { records: records.count, sentBytes, storeReads: chunks.mock.calls.length + snapshots.mock.calls.length }

  const { info, storage } = node.slices()
  expect(storage.snapshots).toHaveLength(2)
  expect(info.validation.checks).toBeGreaterThanOrEqual(3)
  expect(info.validation.mismatch).toBeNull()
  expect(agents.slice(1, visitors + 1).map(({ publicKey }) => publicKey)).toEqual(
    Array.from({ length: visitors }, (_, number) => toHex(visitorKey(number)))
  )
  return work
}

describe('a room with many departed visitors', () => {
  // The smaller room already fills every list that has a limit, such as the agents on the social screens.
  it('does no more work for a block when it has had eight times as many', async () => {
    const few = await workIn(1000)
    const many = await workIn(8000)
    expect(many.records, 'records read').toBeLessThan(1.5 * few.records)
    expect(many.sentBytes, 'bytes sent to the page').toBeLessThan(1.1 * few.sentBytes)
    expect(many.storeReads, 'chunks and snapshots read from the store').toBe(few.storeReads)
  })

  it('still lists each of them once in key order, and finds one by key or id', async () => {
    const { node } = await openRoom(250)
    const keys = node.slices().agents.map(({ publicKey }) => publicKey)
    const pageAfter = async (after: string | null) => {
      const page = await node.list('agents', after)
      if (!page.ok) throw new Error(page.message)
      return { ...page.value, keys: (page.value.items as AgentView[]).map(({ publicKey }) => publicKey) }
    }
    const first = await pageAfter(null)
    const second = await pageAfter(first.next)
    const third = await pageAfter(second.next)
    expect([...first.keys, ...second.keys, ...third.keys]).toEqual(keys.toSorted())
    expect(third).toMatchObject({ total: 251, next: null })
    for (const after of ['', '8', 'c0', 'A', '7z', 'z', `${keys[5]}00`]) {
      const expected = keys.toSorted().filter(key => key > after)
      expect((await pageAfter(after)).keys, `after "${after}"`).toEqual(expected.slice(0, 100))
    }

    const { publicKey, agentId } = node.slices().agents[200]!
    for (const query of [publicKey, agentId])
      expect(await node.account(query)).toMatchObject({ ok: true, value: { publicKey, status: 'left' } })
  })
})
