/**
 * Tests block production in a real node: configuration, script decisions and the trace of each
 * attempt.
 * @module-tag slow
 */
import { describe, expect, it, vi } from 'vitest'
import type { ProducerConfig } from '#agent/config/config'
import { DEFAULT_CONFIG } from '#agent/config/config'
import type { Decision } from '#agent/script/decision'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { FAMILIES } from '#core/families/registry'
import { playgroundConfig } from '#core/chain/genesis'
import { TransactionList } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { MAX_RETAINED_ATTEMPTS } from './production.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const DECISION: Decision = {
  produce: true,
  maxTransactions: null,
  ordering: null,
  weights: null,
  transfers: [],
  social: null,
  memory: null,
  note: ''
}
/** The block interval of the test cluster. */
const INTERVAL_MS = 2000

class Cluster extends TestCluster {
  constructor(founders = 1) {
    super({ verify: check => verifier.verify(check), founders, parameters: { minCommittee: 1, heartbeatTtl: 100_000 } })
  }
  configure(change: Partial<ProducerConfig>, node = 0): void {
    this.give(node, { type: 'configure', config: { ...DEFAULT_CONFIG, ...change } })
  }
  /** Returns the bodies of the final blocks that are still in memory, in order of height. */
  bodies() {
    const { tree } = this.cores[0]!
    return Array.from({ length: tree.final.height }, (_, i) => tree.at(i + 1)[0]!.transactions!)
  }
  transfers(count: number, node = 0): void {
    for (let i = 0; i < count; i++) this.submit(node, transferOf(signerAt(1).publicKey, 1n, BigInt(i % 3)))
  }
  /** Returns the times at which node 0 started its blocks. */
  starts(): number[] {
    return this.cores[0]!.production.attempts()
      .flatMap(({ steps }) => steps.filter(({ name }) => name === 'select').map(({ at }) => at))
      .sort((a, b) => a - b)
  }
}

describe("a producer's own block interval", () => {
  it('leaves at least one interval between starting one block and starting the next', () => {
    const cluster = new Cluster()
    cluster.configure({ blockIntervalMs: 5 * INTERVAL_MS + 300 })
    cluster.run(60_000)
    const starts = cluster.starts()
    expect(starts.length).toBeGreaterThan(3)
    for (let i = 1; i < starts.length; i++) {
      expect(starts[i]! - starts[i - 1]!).toBeGreaterThanOrEqual(5 * INTERVAL_MS + 300)
      // A proposer turn that comes before the interval has passed is delayed rather than skipped.
      expect(starts[i]! - starts[i - 1]!).toBeLessThan(5 * INTERVAL_MS + 600)
    }
  })

  it("records why a delayed proposer turn went unused when another node's block becomes final", () => {
    const cluster = new Cluster(4)
    cluster.configure({ blockIntervalMs: 3_600_000 })
    cluster.run(40_000)
    const { attempts, metrics } = {
      attempts: cluster.cores[0]!.production.attempts(),
      metrics: cluster.cores[0]!.production.metrics(0)
    }
    expect(metrics.blocksMade).toBe(1)
    expect(metrics.passed).toBeGreaterThan(1)
    expect(attempts.find(({ outcome }) => outcome === 'passed')).toMatchObject({
      reason: 'interval',
      steps: [{ name: 'result' }]
    })
    expect(cluster.cores[0]!.tree.final.height).toBeGreaterThan(5)
  })
})

describe('block limits changed at run time', () => {
  it("applies new limits from the node's next block without a restart", () => {
    const cluster = new Cluster(2)
    cluster.run(4500)
    cluster.configure({ maxTransactions: 2 })
    cluster.configure({ maxTransactions: 2 }, 1)
    const from = cluster.cores[0]!.tree.final.height + 2
    cluster.transfers(20)
    cluster.run(30_000)
    const bodies = cluster.bodies()
    expect(bodies.slice(from).every(body => body.length <= 2)).toBe(true)
    expect(bodies.slice(from).filter(body => body.length === 2).length).toBeGreaterThan(5)
    cluster.configure({})
    cluster.configure({}, 1)
    cluster.transfers(20)
    cluster.run(8000)
    expect(Math.max(...cluster.bodies().map(body => body.length))).toBeGreaterThan(10)
  })

  it('keeps bodies within the byte limit and records skipped transactions in the trace', () => {
    const cluster = new Cluster(2)
    for (const node of [0, 1]) cluster.configure({ maxBlockSize: 1024 }, node)
    cluster.transfers(30)
    cluster.run(12_000)
    expect(Math.max(...cluster.bodies().map(body => encode(TransactionList, body).length))).toBeLessThanOrEqual(1024)
    const full = cluster.cores.flatMap(core => core.production.attempts()).filter(attempt => attempt.full > 0)
    expect(full.length).toBeGreaterThan(0)
    for (const { bytes, maxBytes } of full) expect(bytes).toBeGreaterThan(maxBytes / 2)
  })

  it('sizes the mempool to hold ten full blocks', () => {
    const cluster = new Cluster()
    cluster.configure({ maxTransactions: 8 })
    expect(cluster.cores[0]!.mempool.capacity).toBe(80)
  })
})

describe('the trace of an attempt to produce a block', () => {
  it('lists the steps of a successful attempt in order and marks the attempt as accepted', () => {
    const cluster = new Cluster()
    cluster.run(5000)
    const attempt = cluster.cores[0]!.production.attempts().at(-1)!
    expect(attempt.outcome).toBe('accepted')
    expect(attempt.steps.map(({ name }) => name)).toEqual([
      'select',
      'build',
      'store',
      'announce',
      'notarised',
      'result'
    ])
    expect(attempt.steps.map(({ at }) => at)).toEqual(attempt.steps.map(({ at }) => at).sort((a, b) => a - b))
  })

  it('records the height and parent of the block', () => {
    const cluster = new Cluster()
    cluster.run(9000)
    const { tree, production } = cluster.cores[0]!
    const made = production.attempts().filter(({ outcome }) => outcome === 'accepted')
    expect(made.length).toBeGreaterThan(2)
    for (const { hash, height, tip } of made) {
      expect(tree.get(hash!)?.height).toBe(height)
      expect(tree.get(hash!)?.parent).toBe(tip)
      expect(tree.get(tip)?.height).toBe(height - 1)
    }
  })

  it('ends the attempt with the reason when a step fails', () => {
    const cluster = new Cluster()
    // The store fails to persist the next vote record.
    const core = cluster.cores[0]!
    const wakeAt = cluster.wakes[0]!
    cluster.now = wakeAt
    const effects = core.handle({ type: 'tick' }, wakeAt)
    const asked = effects.find(effect => effect.type === 'store')!
    core.handle({ type: 'stored', row: asked.row, outcome: null }, wakeAt)
    expect(core.production.attempts()[0]).toMatchObject({ outcome: 'failed', reason: 'store-failed' })
    expect(core.production.metrics(0)).toMatchObject({ failed: 1, blocksMade: 0 })
  })

  it('counts all attempts but retains only the most recent', () => {
    const cluster = new Cluster()
    cluster.run((MAX_RETAINED_ATTEMPTS + 10) * INTERVAL_MS)
    const { production } = cluster.cores[0]!
    expect(production.attempts()).toHaveLength(MAX_RETAINED_ATTEMPTS)
    const { blocksMade, accepted } = production.metrics(0)
    expect(blocksMade).toBeGreaterThan(MAX_RETAINED_ATTEMPTS)
    expect(accepted).toBeGreaterThanOrEqual(blocksMade - 1)
  })

  it('counts accepted and unsuccessful attempts consistently when four producers compete', () => {
    const cluster = new Cluster(4)
    cluster.run(40_000)
    const all = cluster.cores.map(core => core.production.metrics(0))
    const accepted = all.reduce((sum, metrics) => sum + metrics.accepted, 0)
    expect(accepted).toBeGreaterThanOrEqual(cluster.cores[0]!.tree.final.height - 1)
    for (const metrics of all)
      expect(metrics.accepted + metrics.lost + metrics.failed).toBeLessThanOrEqual(metrics.blocksMade + metrics.failed)
  })
})

describe('script decisions', () => {
  it('does not propose at a height until the script withdraws its decision to skip that height', () => {
    const cluster = new Cluster()
    cluster.run(4500)
    const core = cluster.cores[0]!
    const height = core.rounds.round
    cluster.give(0, { type: 'decide', height, decision: { ...DECISION, produce: false, note: 'not now' } })
    cluster.run(10_000)
    expect(core.tree.final.height).toBe(height - 1)
    expect(core.production.attempts()[0]).toMatchObject({
      height,
      outcome: 'waiting',
      reason: 'script',
      scripted: true,
      note: 'not now'
    })
    cluster.give(0, { type: 'decide', height, decision: null })
    cluster.run(4000)
    expect(core.tree.final.height).toBeGreaterThan(height)
  })

  it("applies a script's lower transaction limit only at the height that the script chose it for", () => {
    const cluster = new Cluster(2)
    cluster.run(4500)
    cluster.transfers(5)
    for (const node of [0, 1])
      cluster.give(node, {
        type: 'decide',
        height: cluster.cores[node]!.rounds.round,
        decision: { ...DECISION, maxTransactions: 1, ordering: 'age' }
      })
    const height = cluster.cores[0]!.rounds.round
    cluster.run(10_000)
    const bodies = cluster.bodies()
    expect(bodies[height - 1]).toHaveLength(1)
    expect(bodies[height]!.length).toBeGreaterThan(1)
  })

  it('ignores a decision for a different height', () => {
    const cluster = new Cluster()
    cluster.give(0, { type: 'decide', height: 99, decision: { ...DECISION, produce: false } })
    cluster.run(9000)
    expect(cluster.cores[0]!.tree.final.height).toBeGreaterThan(2)
    expect(toHex(cluster.cores[0]!.publicKey)).toBe(toHex(signerAt(0).publicKey))
  })
})

describe('proposer selection', () => {
  it.each(FAMILIES.map(family => [family.name, family] as const))(
    "asks the %s family's turnOf at every height whether the node should propose",
    (_, family) => {
      const cluster = new TestCluster({
        verify: check => verifier.verify(check),
        founders: 4,
        parameters: { config: playgroundConfig(family.defaultConfig(0)), minCommittee: 1, heartbeatTtl: 100_000 }
      })
      cluster.run(20_000)
      const [core] = cluster.cores
      const asked: number[] = []
      const { turnOf } = core!.rounds.family
      const rules = vi.spyOn(core!.rounds.family, 'turnOf').mockImplementation((parent, self, clock) => {
        asked.push(parent.height + 1)
        return turnOf(parent, self, clock)
      })
      const from = core!.tree.final.height
      cluster.run(30_000)
      expect(core!.tree.final.height).toBeGreaterThan(from + 3)
      for (let height = from + 3; height <= core!.tree.final.height; height++) expect(asked).toContain(height)
      // When the proposer selection rules give the node no turns, the node stops proposing and the
      // other nodes continue.
      rules.mockImplementation(() => null)
      cluster.run(4000)
      const made = core!.production.metrics(0).blocksMade
      const before = core!.tree.final.height
      cluster.run(30_000)
      expect(core!.production.metrics(0).blocksMade).toBe(made)
      expect(core!.tree.final.height).toBeGreaterThan(before)
      rules.mockRestore()
    }
  )
})
