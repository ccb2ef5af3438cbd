import { beforeEach, describe, expect, it } from 'vitest'
import { concat, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import type { ChainRules } from '#core/chain/execute'
import { encode } from '#core/encoding/codec'
import type { Signer } from '#core/crypto/ed25519'
import { Block, Certificate, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import { blockHash, signTransaction } from '#core/crypto/signing'
import { rootEntry } from '#core/chain/blockTree'
import { chunkOf, manifestOf } from '#core/state/chunks'
import { validatorSet } from '#core/state/worldState'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import { certificateFor, createNetwork, makeBlock, signerAt, voteFor } from '#core/testing/network'
import { storedBlock } from '#node/storage/storedBlock'
import type { Effect } from '#node/base/messages'
import { NodeCore } from '#node/full/nodeCore'
import { EMPTY_BATCH } from '#node/ports'
import type { CommitBatch, Stored } from '#node/ports'
import { Checkers } from './checkers.ts'
import {
  checkLiveness,
  checkNoTimerWait,
  INCLUSION_HEIGHTS,
  InclusionWatch,
  maxStallMs,
  StallWatch
} from './liveness.ts'
import type { Progress } from './liveness.ts'

const network = createNetwork(4)
const { signers } = network
const [a, b, c, d] = signers as [Signer, Signer, Signer, Signer]
const first = makeBlock(network, network.tree.final)
const rival = makeBlock(network, network.tree.final, { rank: 1 })
const second = makeBlock(network, first)
const onRival = makeBlock(network, rival)

const stored = (certificate: Certificate, hash: string) => ({
  kind: certificate.kind === VOTE_FINALISE ? ('finalise' as const) : ('notarise' as const),
  height: certificate.height,
  hash,
  bytes: encode(Certificate, certificate)
})

/** Builds the batch that a node writes when these blocks become final. */
function batch(blocks: readonly BlockEntry[], voters: readonly Signer[] = [a, b, c]): CommitBatch {
  const last = blocks.at(-1)!
  return {
    blocks: blocks.map(storedBlock),
    certificates: [stored(certificateFor(network, voters, last, VOTE_FINALISE), last.hash)],
    final: { height: last.height, hash: last.hash },
    stateHeaders: [],
    snapshot: null,
    pruneBelow: 0,
    removeBlocks: []
  }
}

const EMPTY_STORE = { block: () => null, chunk: () => null }

/** Builds a snapshot of a block's state, with all its chunks. */
function snapshotOf(entry: BlockEntry) {
  const manifest = manifestOf(entry.state!)
  const chunks = manifest.chunkRefs.map(place => ({ root: place.root, bytes: chunkOf(entry.state!, place) }))
  const chunkRoots = [...new Set(chunks.map(({ root }) => root))]
  return {
    snapshot: {
      height: entry.height,
      hash: entry.hash,
      stateRoot: toHex(manifest.stateRoot),
      at: 0,
      manifest: manifest.bytes,
      chunkRoots
    },
    chunks
  }
}

let checkers: Checkers
beforeEach(() => void (checkers = new Checkers(network.rules)))
const commit = (node: number, written: CommitBatch) => checkers.checkCommit(node, written, EMPTY_STORE)

describe('safety checkers', () => {
  it('accepts nodes that finalise the same blocks, individually or in one batch', () => {
    commit(0, batch([first]))
    commit(0, batch([second]))
    commit(1, batch([first, second]))
    expect([checkers.height, checkers.hashAt(2)]).toEqual([2, second.hash])
  })

  it('detects two final blocks at the same height (S1)', () => {
    commit(0, batch([first]))
    expect(() => commit(1, batch([rival]))).toThrow(/^S1/)
  })

  it('detects a newly finalised block that is not higher than the previous final block or does not descend from it (S2)', () => {
    commit(0, batch([first]))
    expect(() => commit(0, batch([first]))).toThrow(/^S2.*back/)
    checkers = new Checkers(network.rules)
    commit(0, batch([first]))
    expect(() => commit(0, batch([rival, onRival]))).toThrow(/^S2.*lead/)
    expect(() => new Checkers(network.rules).checkCommit(2, batch([second]), EMPTY_STORE)).toThrow(/^S2.*not stored/)
  })

  it('requires a node that lost commits in a restart to finalise the same blocks again (S1, S2)', () => {
    commit(0, batch([first, second]))
    checkers.recordRestart(0, 0)
    commit(0, batch([first]))
    checkers.recordRestart(0, 0)
    expect(() => commit(0, batch([rival]))).toThrow(/^S1/)
  })

  it('rejects a final block whose certificate is missing, has the wrong vote kind, names another block or lacks a quorum of distinct validators (S3)', () => {
    const good = batch([first])
    const withProof = (certificate: Certificate | null) => ({
      ...good,
      certificates: certificate === null ? [] : [{ ...stored(certificate, first.hash), kind: 'finalise' as const }]
    })
    const bad: (Certificate | null)[] = [
      null,
      certificateFor(network, [a, b, c], first, VOTE_NOTARISE),
      certificateFor(network, [a, b, c], rival, VOTE_FINALISE),
      certificateFor(network, [a, b], first, VOTE_FINALISE),
      certificateFor(network, [a, b, signerAt(50), signerAt(51)], first, VOTE_FINALISE)
    ]
    const twice = certificateFor(network, [a, b], first, VOTE_FINALISE)
    bad.push({ ...twice, signatures: [...twice.signatures, twice.signatures[0]!] })
    for (const certificate of bad)
      expect(() => new Checkers(network.rules).checkCommit(0, withProof(certificate), EMPTY_STORE)).toThrow(/^S3/)
    expect(() =>
      commit(0, {
        ...good,
        certificates: [...good.certificates, stored(certificateFor(network, [d], first), first.hash)]
      })
    ).toThrow(/^S3/)
  })

  it('rejects a certificate that contains a vote that an honest node never cast, even if the certified block is not final yet (S3)', () => {
    const row = { kind: 'finalise' as const, height: 1, hash: first.hash, parent: first.parent }
    checkers = new Checkers(network.rules, undefined, { isHonest: node => node !== 3 })
    for (const node of [0, 1]) checkers.checkSigningRecord(node, row)
    expect(() => commit(0, batch([first], [a, b, c]))).toThrow(/^S3.*node 2 never cast/)
    // The checkers do not know the vote records of a Byzantine node, so they accept its vote.
    commit(1, batch([first], [a, b, d]))
    const ahead = stored(certificateFor(network, [a, b, d], second), second.hash)
    expect(() => commit(0, { ...EMPTY_BATCH, certificates: [ahead] })).toThrow(/^S3.*node \d never cast/)
  })

  it('accepts a snapshot that is ahead of all honest nodes only if enough validators have voted to finalise its block (S3)', () => {
    const taken = { ...batch([first]), certificates: [], snapshot: snapshotOf(first) }
    expect(() => commit(1, taken)).toThrow(/^S3.*adopted a snapshot/)
    const finalise = (block: BlockEntry) => ({
      kind: 'finalise' as const,
      height: block.height,
      hash: block.hash,
      parent: block.parent
    })
    checkers = new Checkers(network.rules, undefined, { isHonest: node => node !== 3 })
    checkers.checkSigningRecord(0, finalise(second))
    expect(() => commit(1, taken)).toThrow(/^S3.*adopted a snapshot/)
    checkers = new Checkers(network.rules, undefined, { isHonest: node => node !== 3 })
    for (const node of [0, 1]) checkers.checkSigningRecord(node, finalise(second))
    commit(1, taken)
    expect(() =>
      commit(2, {
        ...taken,
        blocks: [storedBlock(rival)],
        snapshot: snapshotOf(rival),
        final: { height: 1, hash: rival.hash }
      })
    ).toThrow(/^S1/)
    expect(() => commit(0, batch([rival], [a, b, d]))).toThrow(/^S1/)
  })

  it('lets a node extend a snapshot that is ahead of all other honest nodes, but requires those nodes to finalise the same blocks later (S1)', () => {
    const third = makeBlock(network, second)
    for (const isSameChain of [true, false]) {
      checkers = new Checkers(network.rules, undefined, { isHonest: node => node !== 3 })
      for (const { height, hash, parent } of [second, third])
        for (const node of [0, 1]) checkers.checkSigningRecord(node, { kind: 'finalise', height, hash, parent })
      commit(1, { ...batch([second]), certificates: [], snapshot: snapshotOf(second) })
      checkers.checkCommit(1, batch([third], [a, b, d]), {
        ...EMPTY_STORE,
        block: hash => (hash === second.hash ? storedBlock(second) : null)
      })
      const others = (): void =>
        commit(0, isSameChain ? batch([first, second, third], [a, b, d]) : batch([rival, onRival], [a, b, d]))
      if (isSameChain) others()
      else expect(others).toThrow(/^S1/)
    }
  })

  it('applies the validator set of a checkpoint that the authority has lost only if no votes finalised its block (S3)', () => {
    const room = createNetwork(4, { authority: a.publicKey })
    const block = makeBlock(room, room.tree.final)
    const byCheckpoint = { ...batch([block]), certificates: [] }
    const certificate = stored(certificateFor(room, [b, c, d], block, VOTE_FINALISE), block.hash)
    const validatorsAfter = (written: CommitBatch) => {
      checkers = new Checkers(room.rules)
      const set = validatorSet(0, [{ publicKey: a.publicKey, weight: 1 }])
      checkers.recordRecoveryCheckpoint({ height: 1, hash: block.hash, set })
      commit(0, byCheckpoint)
      checkers.recordStorageLoss(0)
      expect(checkers.height).toBe(0)
      commit(1, written)
      return checkers.setAt(2)!.weights.size
    }
    expect(validatorsAfter(byCheckpoint)).toBe(1)
    expect(validatorsAfter({ ...byCheckpoint, certificates: [certificate] })).toBe(4)
  })

  it('detects a final block whose state root does not match its transactions (S4)', () => {
    const header = { ...first.header, stateRoot: new Uint8Array(32).fill(1) }
    const wrong = rootEntry(blockHash(network.networkId, header), header, first.state!, first.signature, [])
    expect(() => commit(0, batch([wrong]))).toThrow(/^S4/)
  })

  it('detects an honest node that casts conflicting votes, publishes a vote without storing it, or proposes two blocks on one parent (S5)', () => {
    const row = (kind: 'notarise' | 'finalise', block: BlockEntry) => ({
      kind,
      height: 1,
      hash: block.hash,
      parent: block.parent
    })
    checkers.checkSigningRecord(0, row('notarise', first))
    checkers.checkSigningRecord(0, row('notarise', rival))
    expect(() => checkers.checkSigningRecord(0, row('finalise', first))).toThrow(/^S5/)
    checkers.checkSigningRecord(1, row('finalise', first))
    expect(() => checkers.checkSigningRecord(1, row('notarise', rival))).toThrow(/^S5/)
    expect(() =>
      checkers.checkPublished(1, b.publicKey, {
        kind: 'vote',
        value: voteFor(network, b, rival, VOTE_FINALISE)
      } as never)
    ).toThrow(/^S5/)
    checkers.checkPublished(1, b.publicKey, { kind: 'vote', value: voteFor(network, b, first, VOTE_FINALISE) } as never)
    // A node must store a record before it publishes any signature, even for its first vote (R6).
    expect(() =>
      checkers.checkPublished(3, d.publicKey, { kind: 'vote', value: voteFor(network, d, first) } as never)
    ).toThrow(/^S5.*disk/)
    // A node needs no vote record to relay another validator's vote.
    checkers.checkPublished(1, b.publicKey, { kind: 'vote', value: voteFor(network, c, rival, VOTE_FINALISE) } as never)
    const propose = (block: BlockEntry) => ({
      kind: 'propose' as const,
      height: 1,
      hash: block.hash,
      parent: block.parent
    })
    checkers.checkSigningRecord(2, propose(first))
    checkers.checkSigningRecord(2, propose(first))
    expect(() => checkers.checkSigningRecord(2, propose(rival))).toThrow(/^S5.*proposed/)
  })

  it('detects block execution that modifies the state of the parent block (S7)', () => {
    const rules: ChainRules = {
      ...network.rules,
      familyOf: parent => {
        const family = network.rules.familyOf(parent)
        return {
          ...family,
          missed: (state, header) => {
            state.view.agents.treasury += 1n
            return family.missed(state, header)
          }
        }
      }
    }
    expect(() => new Checkers(rules).checkCommit(0, batch([first]), EMPTY_STORE)).toThrow(/^S7/)
  })

  it('detects a snapshot or a store that differs from a replay from genesis (S8)', () => {
    const taken = snapshotOf(first)
    const parts = new Map(taken.chunks.map(({ root, bytes }) => [root, bytes]))
    const alone = (snapshot: CommitBatch['snapshot']): CommitBatch => ({ ...EMPTY_BATCH, snapshot })
    commit(0, batch([first]))
    commit(0, alone(taken))
    const manifest = taken.snapshot.manifest.map((byte, i) =>
      i === taken.snapshot.manifest.length - 1 ? byte ^ 1 : byte
    )
    expect(() => commit(1, alone({ ...taken, snapshot: { ...taken.snapshot, manifest } }))).toThrow(/^S8/)
    expect(() => commit(1, alone({ ...taken, chunks: taken.chunks.slice(1) }))).toThrow(/^S8.*incomplete/)
    expect(() => commit(1, alone(snapshotOf({ ...rival, height: 1 })))).toThrow(/^S8/)
    const storedData = (block: BlockEntry): Stored => ({
      genesis: new Uint8Array(),
      final: { height: 1, hash: block.hash },
      snapshot: null,
      blocks: [storedBlock(block)],
      certificates: [],
      votes: []
    })
    checkers.checkStored(0, storedData(first))
    checkers.checkStored(0, { ...storedData(first), snapshot: { ...taken.snapshot, chunks: parts } })
    expect(() => checkers.checkStored(0, storedData(rival))).toThrow(/^S8/)
  })

  it('detects a node that still holds votes or validators’ ratings of blocks for heights that were finalised long ago (S10)', () => {
    const size = { size: 0, states: { size: 0 }, final: { height: 65 } }
    const rounds = { peek: () => undefined }
    const opinions = { forBlock: () => [] }
    const core = { mempool: size, orphanCount: 0, requestCount: 0, peers: size, tree: size, rounds, opinions }
    checkers.checkLimits(0, core as never)
    expect(() =>
      checkers.checkLimits(0, {
        ...core,
        rounds: { peek: (height: number) => (height === 0 ? {} : undefined) }
      } as never)
    ).toThrow(/^S10.*votes/)
    expect(() => checkers.checkLimits(0, { ...core, opinions: { forBlock: () => [{}] } } as never)).toThrow(
      /^S10.*opinions/
    )
  })

  it('detects a node that adopts a snapshot whose block conflicts with the final chain (S1)', () => {
    commit(0, batch([first]))
    commit(1, { ...batch([first]), certificates: [], snapshot: snapshotOf(first) })
    expect(() => commit(3, { ...batch([rival]), snapshot: snapshotOf(first) })).toThrow(/^S1.*adopted a snapshot/)
  })

  it('detects a stored block that cannot be decoded (S2)', () => {
    const corrupt = batch([first])
    corrupt.blocks[0] = {
      ...corrupt.blocks[0]!,
      bytes: concat(
        encode(Block, { header: first.header, signature: first.signature, transactions: [] }),
        Uint8Array.of(1)
      )
    }
    expect(() => commit(0, corrupt)).toThrow(/^S2/)
  })
})

describe('liveness checkers', () => {
  const pace = { slotMs: 1200, blockIntervalMs: 2000, byzantineCount: 1, taste: true, leakMs: 0, turnSlots: 0 }
  const healthy: Progress = {
    pace,
    msSinceHeal: 200_000,
    silence: { node: 0, from: 110_000, ms: 20_000 },
    finalAtHeal: 40,
    settled: 119,
    honest: [
      { index: 0, final: 120 },
      { index: 1, final: 119 }
    ]
  }

  it('detects a chain that stalls or finalises too slowly (L1), and a node that does not catch up (L3)', () => {
    checkLiveness(healthy)
    expect(() => checkLiveness({ ...healthy, silence: { node: 1, from: 110_000, ms: 50_000 } })).toThrow(
      /^L1.*node 1 for 50.0 s from 110.0 s on/
    )
    expect(() => checkLiveness({ ...healthy, finalAtHeal: 112 })).toThrow(/^L1.*expected at least/)
    expect(() => checkLiveness({ ...healthy, honest: [...healthy.honest, { index: 2, final: 100 }] })).toThrow(
      /^L3.*node 2/
    )
    // Four heights were finalised together, and the certificate has not reached every node yet.
    checkLiveness({ ...healthy, settled: 115, honest: [...healthy.honest, { index: 2, final: 115 }] })
  })

  it('measures the longest stall at any honest node since the network healed (L1)', () => {
    const watch = new StallWatch(100_000)
    for (const at of [30_000, 130_000, 190_000, 200_000]) watch.final(0, at)
    for (const at of [120_000, 170_000]) watch.final(1, at)
    expect(watch.longest([0, 1], 205_000)).toEqual({ node: 0, from: 130_000, ms: 60_000 })
    expect(watch.longest([0, 1], 235_000)).toEqual({ node: 1, from: 170_000, ms: 65_000 })
  })

  it('computes the longest allowed stall from the rounds that delayed votes and Byzantine nodes can waste, plus one successful round (L1)', () => {
    const round = (slotMs: number, tasteSlots: number) => 2000 + slotMs * (1 + tasteSlots + 1)
    expect(maxStallMs(pace)).toBe(round(1200, 7) + round(1200, 7) + round(1200, 3) + round(1800, 1) + round(2700, 0))
    expect(maxStallMs({ ...pace, byzantineCount: 0, taste: false })).toBeLessThan(maxStallMs(pace) / 3)
  })

  it('detects a transaction that stays out of the chain for too long, but ignores one whose nonce another transaction has used (L2)', () => {
    const heartbeat = (sender: Signer, fee: bigint) =>
      signTransaction(
        network.networkId,
        { kind: TX_HEARTBEAT, sender: sender.publicKey, nonce: 0, fee, payload: new Uint8Array(0) },
        sender
      )
    const watch = new InclusionWatch(({ sender }) => signers.findIndex(({ publicKey }) => publicKey === sender))
    watch.submitted('aa', 0, 0, 10, 1000)
    watch.submitted('bb', 1, 0, 10, 1000)
    watch.finalBlock(11, 1001, [heartbeat(b, 5n)])
    // These blocks were proposed before the transaction was submitted, so they do not count.
    for (let height = 12; height <= 20; height++) watch.finalBlock(height, 999, [])
    for (let height = 21; height <= 19 + INCLUSION_HEIGHTS; height++) watch.finalBlock(height, 1001, [])
    expect(() => watch.finalBlock(20 + INCLUSION_HEIGHTS, 1001, [])).toThrow(/^L2.*aa of node 0/)
  })

  it('allows a node to wait for a timer before proposing, but not before voting for the best block or finalising (L4)', () => {
    const opened = NodeCore.open({ genesis: network.genesis, signer: a, name: null }, null, network.genesis.time)
    if (!opened.ok) throw new Error(opened.detail)
    const core = opened.value
    core.tree.add(first.hashBytes, first.header, first.signature, first.transactions, 0)
    const store = (kind: 'propose' | 'notarise' | 'finalise'): Effect => ({
      type: 'store',
      row: { kind, height: 1, hash: first.hash, parent: first.parent },
      blocks: []
    })
    checkNoTimerWait(0, core, [store('propose'), { type: 'wake', at: 1 }], network.genesis.time + 60_000)
    expect(() => checkNoTimerWait(0, core, [store('notarise')], network.genesis.time + 60_000)).toThrow(/^L4/)
    expect(() => checkNoTimerWait(0, core, [store('finalise')], network.genesis.time + 60_000)).toThrow(/^L4/)
    const final = {
      kind: 'final',
      height: 1,
      hash: first.hash,
      rank: 0,
      proposer: a.publicKey,
      transactions: 0
    } as const
    expect(() => checkNoTimerWait(0, core, [{ type: 'event', event: final }], network.genesis.time + 60_000)).toThrow(
      /^L4/
    )
  })
})
