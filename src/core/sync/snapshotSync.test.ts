/**
 * Tests snapshot sync without real nodes, covering request scheduling, penalties and resuming after
 * a restart.
 */
import { describe, expect, it } from 'vitest'
import { equalBytes, toHex, u32le } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { genesisTrust, lightNetwork, makeStateHeader } from '../light/stateHeader.ts'
import { nameToBytes } from '../names.ts'
import type { Block } from '../schema.ts'
import { transactionRoot } from '../crypto/signing.ts'
import { newAgent } from '../state/agentRecord.ts'
import { chunkOf, manifestOf } from '../state/chunks.ts'
import { StateIndex } from '../state/worldState.ts'
import type { WorldState } from '../state/worldState.ts'
import { finalisedBy, headerOver } from '../testing/lightChain.ts'
import { createNetwork } from '../testing/network.ts'
import { SnapshotSync } from './snapshotSync.ts'
import type { SnapshotSyncRequest } from './snapshotSync.ts'

const HEIGHT = 9
const network = createNetwork(4)
const genesis = network.tree.final.state!
const signers = new Map(network.signers.map(signer => [toHex(signer.publicKey), signer]))
const light = lightNetwork(network.genesis)
const trusted = genesisTrust(network.genesis)

/**
 * Creates a peer's snapshot at `height`, with `agents` more agents than genesis, certified by the
 * genesis validators.
 */
function snapshotAt(height: number, agents: number, members = network.signers) {
  const edit = genesis.edit()
  for (let i = 0; i < agents; i++)
    edit.append(newAgent(taggedHash('agent', u32le(i)), nameToBytes(`Agent ${i}`), 5n, 1))
  edit.chain.height = height
  const state = edit.finish()
  const header = { ...headerOver(state, height), txRoot: transactionRoot([]) }
  const entries = members.map(({ publicKey }) => ({ publicKey, weight: 1 }))
  const block: Block = { header, signature: new Uint8Array(64), transactions: [] }
  const manifest = manifestOf(state)
  const chunks = new Map(manifest.chunkRefs.map(place => [place.root, chunkOf(state, place)]))
  const stateHeader = makeStateHeader(header, state, finalisedBy(network.networkId, header, entries, signers))
  return {
    state,
    manifest: manifest.bytes,
    chunks,
    reply: { headers: [stateHeader], blocks: [block], manifest: manifest.bytes }
  }
}
type Snapshot = ReturnType<typeof snapshotAt>

const big = snapshotAt(HEIGHT, 7000)
const small = snapshotAt(HEIGHT, 100)

/** Drives one sync by hand. A request stays in `requests` until the test answers or fails it. */
class SyncHarness {
  readonly requests = new Map<number, SnapshotSyncRequest>()
  readonly penalised: [peer: string, reason: string][] = []
  now = 0
  #id = 0
  readonly sync: SnapshotSync

  constructor(peers: readonly string[], own: WorldState = genesis, above = 0) {
    this.sync = new SnapshotSync(light, trusted, own, above)
    this.sync.setPeers(peers)
  }

  request(limit = 100): SnapshotSyncRequest[] {
    const requests = this.sync.nextRequests(this.now, limit)
    for (const request of requests) {
      this.requests.set(++this.#id, request)
      this.sync.sent(this.#id, request)
    }
    return requests
  }

  /** Answers this peer's oldest pending request from the given snapshot. */
  answer(peer: string, { reply, chunks }: Pick<Snapshot, 'reply' | 'chunks'>): boolean {
    const found = [...this.requests].find(([, request]) => request.peer === peer)
    if (found === undefined) return false
    const [id, request] = found
    this.requests.delete(id)
    const reason =
      request.kind === 'manifest'
        ? this.sync.handleManifest(id, reply)
        : request.kind === 'stateHeader'
          ? this.sync.handleStateHeader(id, null)
          : this.sync.handleChunks(
              id,
              request.roots.map(root => chunks.get(root) ?? new Uint8Array(0))
            )
    if (reason !== null) this.penalised.push([peer, reason])
    if (this.sync.phase === 'stored') this.sync.handleStoredChunks([], true)
    return true
  }

  fail(peer: string): void {
    for (const [id, request] of this.requests)
      if (request.peer === peer && this.requests.delete(id)) this.sync.failed(id, this.now)
  }

  /**
   * Runs the sync in rounds. In each round, every peer in `served` answers one request. Other peers
   * never answer.
   * @returns The number of rounds until the sync ended.
   */
  run(served: Readonly<Record<string, Pick<Snapshot, 'reply' | 'chunks'>>>): number {
    for (let round = 0; round < 1000; round++, this.now += 100) {
      this.request()
      for (const [peer, copy] of Object.entries(served)) this.answer(peer, copy)
      if (this.sync.phase === 'complete' || this.sync.phase === 'failed') return round
    }
    return Infinity
  }
}

const damagedChunks = (snapshot: Snapshot) => ({
  ...snapshot,
  chunks: new Map(
    [...snapshot.chunks].map(([root, bytes]) => [root, bytes.map((byte, i) => (i === 40 ? byte ^ 1 : byte))])
  )
})

describe('SnapshotSync', () => {
  it('downloads different chunks from all peers in parallel and assembles the certified state', () => {
    const harness = new SyncHarness(['a', 'b', 'c', 'd'])
    harness.request()
    harness.answer('a', big)
    const requests = harness.request()
    expect(new Set(requests.map(({ peer }) => peer))).toEqual(new Set(['a', 'b', 'c', 'd']))
    const roots = requests.flatMap(request => (request.kind === 'chunks' ? request.roots : []))
    expect(new Set(roots).size).toBe(roots.length)
    harness.run({ a: big, b: big, c: big, d: big })
    const { state, header } = harness.sync.outcome(new StateIndex())
    expect(state.root).toEqual(header.header.stateRoot)
    expect(equalBytes(state.encode(), big.state.encode())).toBe(true)
    expect(state.agent(taggedHash('agent', u32le(6999)))?.balance).toBe(5n)
  })

  it('requests only the chunks that its own state lacks', () => {
    const harness = new SyncHarness(['a'], small.state)
    harness.request()
    harness.answer('a', big)
    const { done, total } = harness.sync.progress
    expect(done).toBeGreaterThan(0)
    expect(harness.sync.missing()).toHaveLength(total - done)
    const own = new Set(manifestOf(small.state).chunkRefs.map(({ root }) => root))
    expect(harness.sync.missing().filter(root => own.has(root))).toEqual([])
  })

  it('penalises and excludes a peer that sends a corrupt chunk, and completes with the others', () => {
    const harness = new SyncHarness(['a', 'byzantine', 'c'])
    harness.run({ a: big, byzantine: damagedChunks(big), c: big })
    expect(harness.sync.phase).toBe('complete')
    expect(harness.penalised).toEqual([['byzantine', expect.stringMatching(/^chunk: /)]])
    expect(harness.sync.progress.peers).toBe(2)
  })

  it("requests an unresponsive peer's outstanding chunks from other peers when no other chunks are left to request", () => {
    const harness = new SyncHarness(['a', 'b', 'stalled'])
    expect(harness.run({ a: big, b: big })).toBeLessThan(20)
    expect(harness.sync.phase).toBe('complete')
    expect([...harness.requests.values()].every(({ peer }) => peer === 'stalled')).toBe(true)
  })

  it('retries a failing peer with backoff, and gives up on the sync after the only peer has failed four times', () => {
    const harness = new SyncHarness(['a'])
    harness.request()
    for (let i = 0; i < 4; i++) {
      harness.fail('a')
      expect(harness.request()).toEqual([])
      harness.now = Math.min(harness.sync.wakeAt(harness.now), 1e9)
      harness.request()
    }
    expect(harness.sync.phase).toBe('failed')
    expect(harness.penalised).toEqual([])
  })

  it('resumes an interrupted sync from stored chunks and discards a stored chunk that is corrupt', () => {
    const first = new SyncHarness(['a', 'b'])
    first.request()
    first.answer('a', big)
    first.request()
    first.answer('b', big)
    const stored = first.sync.drainNewChunks()
    expect(stored.length).toBeGreaterThan(0)
    const [corrupted, ...intact] = stored
    const second = new SyncHarness(['a'])
    second.request()
    const id = [...second.requests.keys()][0]!
    second.requests.delete(id)
    expect(second.sync.handleManifest(id, big.reply)).toBeNull()
    expect(second.sync.phase).toBe('stored')
    const before = second.sync.progress.done
    second.sync.handleStoredChunks([{ ...corrupted!, bytes: corrupted!.bytes.slice(1) }, ...intact], true)
    expect(second.sync.progress.done).toBe(before + intact.length)
    second.run({ a: big })
    expect(second.sync.outcome(new StateIndex()).state.root).toEqual(big.state.root)
  })

  it('switches to a newer snapshot when its peers drop the old one', { tags: 'slow' }, () => {
    const newer = snapshotAt(HEIGHT + 1, 7010)
    const harness = new SyncHarness(['a', 'b'])
    harness.request()
    harness.answer('a', big)
    harness.request()
    harness.answer('a', big)
    const { done } = harness.sync.progress
    // Both peers have dropped the old snapshot and can serve only the chunks that it shares with
    // the new one.
    harness.run({ a: newer, b: newer })
    expect(harness.sync.phase).toBe('complete')
    expect(done).toBeGreaterThan(10)
    expect(harness.sync.outcome(new StateIndex()).state.root).toEqual(newer.state.root)
  })
})

describe('SnapshotSync with invalid or useless replies', () => {
  const outcomeOf = (served: Pick<Snapshot, 'reply' | 'chunks'>, above = 0) => {
    const harness = new SyncHarness(['x'], genesis, above)
    harness.run({ x: served })
    return { phase: harness.sync.phase, penalised: harness.penalised.map(([, reason]) => reason) }
  }

  it('rejects a header whose certificate lacks a quorum or is for another block', () => {
    const [header] = small.reply.headers
    const [belowQuorum] = snapshotAt(HEIGHT, 100).reply.headers
    belowQuorum!.certificate.signatures = belowQuorum!.certificate.signatures.slice(0, 2)
    expect(outcomeOf({ ...small, reply: { ...small.reply, headers: [belowQuorum!] } })).toEqual({
      phase: 'failed',
      penalised: [expect.stringMatching(/certificate-weight/)]
    })
    const other = { ...header!, certificate: { ...header!.certificate, hash: new Uint8Array(32) } }
    expect(outcomeOf({ ...small, reply: { ...small.reply, headers: [other] } }).phase).toBe('failed')
  })

  it('penalises a peer whose block or manifest does not match the header', () => {
    const [block] = small.reply.blocks
    const mismatched = { ...block!, header: { ...block!.header, timestamp: 1 } }
    expect(outcomeOf({ ...small, reply: { ...small.reply, blocks: [mismatched] } })).toEqual({
      phase: 'failed',
      penalised: ['snapshot: the block does not match the state header']
    })
    expect(outcomeOf({ ...small, reply: { ...small.reply, manifest: big.manifest } })).toEqual({
      phase: 'failed',
      penalised: ['manifest: other-state']
    })
    expect(outcomeOf({ ...small, reply: { ...small.reply, manifest: small.manifest.slice(1) } }).penalised).toEqual([
      expect.stringMatching(/^manifest: /)
    ])
  })

  it('ends the sync without a penalty if the peer has no snapshot or only an old one', () => {
    expect(outcomeOf({ ...small, reply: { headers: [], blocks: [], manifest: new Uint8Array(0) } })).toEqual({
      phase: 'failed',
      penalised: []
    })
    expect(outcomeOf(small, HEIGHT)).toEqual({ phase: 'failed', penalised: [] })
  })

  it('ignores unsolicited replies and excludes a peer that sends the wrong number of chunks', () => {
    const harness = new SyncHarness(['x'])
    harness.request()
    const [first] = harness.requests.keys()
    harness.answer('x', small)
    expect(harness.sync.handleManifest(first!, small.reply)).toBeNull()
    expect(harness.sync.handleChunks(999, [])).toBeNull()
    harness.request()
    const [id, request] = [...harness.requests][0]!
    expect(request.kind).toBe('chunks')
    expect(harness.sync.handleChunks(id, [])).toMatch(/different number/)
    expect(harness.sync.progress.peers).toBe(0)
  })
})
