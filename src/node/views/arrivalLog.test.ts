/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { fromHex, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { createGenesis } from '#core/chain/genesis'
import { Genesis } from '#core/schema'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { NodeRuntime } from '../runtime/nodeRuntime.ts'
import { Hub, TestClock } from '../testing/inMemoryPorts.ts'
import { ArrivalLog } from './arrivalLog.ts'

const START = 1_700_000_000_000
const fast = createNodeFastVerifier()
const cache = new VerificationCache()
const verifier = createAsyncVerifier({ cache, fast: { verify: async check => fast.verify(check) } })
const keys = [0, 1, 2, 3].map(i => new Uint8Array(32).fill(i + 1))
const publicKeys = keys.map(key => createSigner(key).publicKey)

/** Starts four live nodes and records the first node's inputs in an arrival log. */
async function room() {
  const clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)), START)
  const hub = new Hub(clock)
  const founders = publicKeys.map((publicKey, i) => ({ publicKey, name: `Agent ${i}` }))
  const genesis = encode(Genesis, createGenesis({ name: 'heard', time: START, salt: new Uint8Array(32), founders }))
  let log: ArrivalLog | null = null
  const open = (index: number) =>
    NodeRuntime.open({
      store: new MemoryStore(new MemoryDatabase()),
      network: hub.member(`peer ${index}`),
      identity: { secretKey: keys[index]!, name: `Agent ${index}` },
      genesis,
      role: 'full',
      clock,
      verifier,
      fastSign: nodeFastSign,
      version: 'test',
      ...(index === 0 ? { onInput: (...args) => log?.record(...args) } : {})
    })
  const nodes = await Promise.all(keys.map((_, i) => open(i)))
  log = new ArrivalLog(fromHex(nodes[0]!.networkId)!, clock.now())
  return { clock, nodes, log, stop: () => Promise.all(nodes.map(node => node.stop())) }
}

describe('ArrivalLog', () => {
  it('records the proposer, the voters and the arrival times of each block, including the node’s own vote', async () => {
    const { clock, nodes, log, stop } = await room()
    await clock.runFor(25_000)
    const status = nodes[0]!.status()
    const { from, until, blocks } = log.history(0, clock.now())
    expect([from, until]).toEqual([START, clock.now()])
    const finals = blocks.filter(({ finalAt }) => finalAt !== null)
    expect(finals.map(({ height }) => height)).toEqual(Array.from({ length: status.finalHeight }, (_, i) => i + 1))
    expect(finals.at(-1)!.hash).toBe(status.finalHash)
    for (const { proposer, at, votes, finalVotes, provedAt, finalAt } of finals) {
      expect(publicKeys.map(toHex)).toContain(proposer)
      expect(votes.map(({ voter }) => voter).toSorted()).toEqual(publicKeys.map(toHex).toSorted())
      expect(finalVotes.length).toBeGreaterThanOrEqual(3)
      // The quorum is three of four, so the third vote notarises the block.
      expect(provedAt).toBe(votes[2]!.at)
      expect(at <= votes[0]!.at && provedAt! <= finalAt!).toBe(true)
    }
    await stop()
  })

  it('returns only the blocks updated since a given time, and lists no new votes from a node that has stopped', async () => {
    const { clock, nodes, log, stop } = await room()
    await clock.runFor(15_000)
    await nodes[3]!.stop()
    const since = clock.now() + 1
    await clock.runFor(20_000)
    const changed = log.history(since, clock.now()).blocks
    expect(changed.length).toBeGreaterThan(0)
    expect(changed.length).toBeLessThan(log.history(0, clock.now()).blocks.length)
    const silent = toHex(publicKeys[3]!)
    const newBlocks = changed.filter(({ at }) => at >= since)
    expect(newBlocks.flatMap(({ votes }) => votes).filter(({ voter }) => voter === silent)).toEqual([])
    expect(newBlocks.some(({ finalAt }) => finalAt !== null)).toBe(true)
    await stop()
  })

  it('retains the last ten minutes of blocks, but no more than the maximum number of blocks', () => {
    const log = new ArrivalLog(new Uint8Array(32), START)
    const recordNotarised = (height: number, at: number): void => {
      const hash = height.toString(16).padStart(64, '0')
      log.record({ type: 'tick' }, at, [
        { type: 'event', event: { kind: 'notarised', height, hash, rank: 0, proposer: publicKeys[0]! } }
      ])
    }
    const heights = (now: number): number[] => log.history(0, now).blocks.map(({ height }) => height)
    for (let height = 1; height <= 100; height++) recordNotarised(height, START + 10_000 * height)
    const now = START + 1_000_000
    expect(log.history(0, now).from).toBe(now - 600_000)
    expect([heights(now)[0], heights(now).at(-1)]).toEqual([40, 100])
    for (let height = 101; height <= 6000; height++) recordNotarised(height, now)
    expect([heights(now).length, heights(now).at(-1)]).toEqual([4096, 6000])
  })
})
