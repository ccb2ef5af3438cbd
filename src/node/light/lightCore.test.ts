/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { checkProof } from '#core/proofs/checkProofFile'
import { buildProofFile } from '#core/proofs/proofFile'
import { AGENT_LEFT } from '#core/schema'
import type { AgentRecord, Genesis } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TestLightNode } from '../testing/testLightNode.ts'
import type { Tamper } from '../testing/testLightNode.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const PARAMETERS = { minCommittee: 1, heartbeatTtl: 100_000 } satisfies Partial<Genesis>
const LIGHT = 50

const createCluster = (founders = 4, parameters: Partial<Genesis> = PARAMETERS): TestCluster =>
  new TestCluster({ verify: check => verifier.verify(check), founders, parameters })

/**
 * Asserts that the full node's final chain contains every block that the light node accepted as its
 * head.
 */
function expectOnChain(cluster: TestCluster, light: TestLightNode): void {
  const core = cluster.cores[0]!
  for (const state of light.core.trust.headerChain.states) {
    if (state.height === 0) continue
    const final = core.tree.at(state.height).find(entry => core.tree.isAncestor(entry, core.tree.final))
    if (final !== undefined) expect(toHex(state.hash)).toBe(final.hash)
  }
}

describe('a light node', () => {
  it('follows the newest final block and sends transfers without ever becoming a validator', () => {
    const cluster = createCluster()
    cluster.run(6000)
    const light = new TestLightNode(cluster, LIGHT, [0, 1, 2])
    light.run(30_000)
    expect(light.core.head.height).toBeGreaterThanOrEqual(cluster.cores[0]!.tree.final.height - 2)
    expectOnChain(cluster, light)
    const { record } = light.core.own!
    expect(record).toMatchObject({ balance: 100_000n, nonce: 1, status: AGENT_LEFT })
    const to = signerAt(2).publicKey
    const before = cluster.cores[0]!.tree.final.state!.agent(to)!.balance
    light.give({ type: 'submit', id: 7, intent: transferOf(to, 1234n) })
    light.give({ type: 'submit', id: 8, intent: transferOf(to, 1n) })
    light.give({ type: 'submit', id: 9, intent: transferOf(to, 10n ** 12n) })
    expect(light.done.map(({ result }) => (result.ok ? 'ok' : result.code))).toEqual([
      'ok',
      'ok',
      'insufficient-balance'
    ])
    light.run(20_000)
    expect(light.core.own!.record).toMatchObject({ balance: 98_765n, nonce: 3 })
    expect(light.core.account.journal.entries.map(({ outcome }) => outcome?.status)).toEqual(['final', 'final'])
    expect(cluster.cores[0]!.tree.final.state!.agent(to)!.balance - before).toBeGreaterThanOrEqual(1235n)
    for (const set of cluster.cores[0]!.tree.final.state!.sets)
      expect(set.weights.has(toHex(signerAt(LIGHT).publicKey))).toBe(false)
  })

  it("looks up any agent's record and exports the result as a self-contained proof file", () => {
    const cluster = createCluster()
    cluster.run(20_000)
    const light = new TestLightNode(cluster, LIGHT, [1, 2])
    light.run(2000)
    const { publicKey } = signerAt(3)
    light.give({ type: 'lookUp', id: 1, subject: `agent/${toHex(publicKey)}` })
    light.give({ type: 'lookUp', id: 2, subject: `agent/${'11'.repeat(32)}` })
    light.give({ type: 'lookUp', id: 3, subject: 'nonsense' })
    light.run(4000)
    const results = new Map(light.done.map(effect => [effect.id, effect.result]))
    expect(results.get(2)).toMatchObject({ ok: false, code: 'unknown-agent' })
    expect(results.get(3)).toMatchObject({ ok: false, code: 'bad-subject' })
    const found = results.get(1)
    if (found?.ok !== true || !('proof' in found.value)) throw new Error('expected the lookup to find the agent')
    const core = cluster.cores[0]!
    const at = core.tree.at(found.value.height).find(entry => core.tree.isAncestor(entry, core.tree.final))!
    expect((found.value.value as AgentRecord).balance).toBe(at.state!.agent(publicKey)!.balance)
    expect(checkProof(buildProofFile(core.genesis, null, found.value.steps, found.value.proof), verifier).ok).toBe(true)
  })

  it('re-executes a final block from a witness, selected by height or hash, even if one peer sends a corrupt witness', () => {
    const cluster = createCluster()
    cluster.run(8000)
    const sender = cluster.cores[0]!
    cluster.give(0, { type: 'submit', id: 1, intent: transferOf(signerAt(2).publicKey, 5n) })
    cluster.run(20_000)
    const finalAt = (height: number) =>
      sender.tree.at(height).find(entry => sender.tree.isAncestor(entry, sender.tree.final))!
    const blocks = Array.from({ length: sender.tree.final.height }, (_, i) => finalAt(i + 1))
    const full = blocks.find(({ transactions }) => (transactions?.length ?? 0) > 0)!
    const asked: string[] = []
    // Peer 1 sends a valid proof with a witness in which one tree node is corrupted. Peer 2 is honest.
    const light = new TestLightNode(cluster, LIGHT, [1, 2], {}, (peer, name, bytes) => {
      if (name.endsWith('itnessRequest')) asked.push(`${peer} ${name}`)
      if (name !== 'packedWitnessRequest' || peer === 2) return bytes
      const message = decodeMessage(bytes, ['packedWitnessReply'])
      const [found] = message.ok ? message.value.value.found : []
      if (found === undefined) return bytes
      const nodes = found.witness.nodes.with(1, found.witness.nodes[1]! ^ 1)
      return encodeMessage('packedWitnessReply', {
        found: [{ ...found, witness: { ...found.witness, nodes } }],
        code: new Uint8Array(0)
      })
    })
    light.run(2000)
    light.give({ type: 'checkBlock', id: 1, block: { hash: [], height: 1 } })
    light.give({ type: 'checkBlock', id: 2, block: { hash: [full.hashBytes], height: 0 } })
    light.give({ type: 'checkBlock', id: 3, block: { hash: [new Uint8Array(32)], height: 0 } })
    light.run(8000)
    const results = new Map(light.done.map(effect => [effect.id, effect.result]))
    expect(results.get(3)).toMatchObject({ ok: false, code: 'unknown-block' })
    for (const [id, entry] of [
      [1, blocks[0]!],
      [2, full]
    ] as const) {
      const checked = results.get(id)
      if (checked?.ok !== true || !('verdict' in checked.value))
        throw new Error(`expected a verdict for block ${entry.height}`)
      expect(toHex(checked.value.verdict.newRoot)).toBe(toHex(entry.state!.root))
      expect(checked.value.verdict).toMatchObject({
        height: entry.height,
        finding: null,
        transactions: entry.transactions!.length
      })
    }
    expect(light.penalised).toContain('1')
    expect(light.penalised).not.toContain('2')
    expect(light.events.some(({ kind }) => kind === 'broken')).toBe(false)
    expect(new Set(asked)).toEqual(new Set(['1 packedWitnessRequest', '2 packedWitnessRequest']))
  })

  it('refuses to check a block if it has no checker of witnesses', () => {
    const light = new TestLightNode(createCluster(), LIGHT, [1], { checker: undefined })
    light.give({ type: 'checkBlock', id: 1, block: { hash: [], height: 1 } })
    expect(light.done).toMatchObject([{ id: 1, result: { ok: false, code: 'light' } }])
  })

  it('resends its handshake to a peer after the first one is lost, even when other peers are available', () => {
    const cluster = createCluster()
    cluster.run(4000)
    const lost = new Set([1, 2])
    const light = new TestLightNode(cluster, LIGHT, [0, 1, 2], {}, (peer, name, bytes) =>
      name === 'helloRequest' && lost.delete(peer) ? new Uint8Array(0) : bytes
    )
    light.run(1000)
    expect(light.core.peers.unidentifiedPeers()).toEqual(['1', '2'])
    light.run(12_000)
    expect(light.core.peers.unidentifiedPeers()).toEqual([])
  })

  it('resumes immediately from the headers stored by an earlier run', () => {
    const cluster = createCluster()
    cluster.run(20_000)
    const first = new TestLightNode(cluster, LIGHT, [0])
    first.run(3000)
    const restarted = new TestLightNode(cluster, LIGHT, [], { steps: first.storedSteps })
    expect(restarted.core.head.height).toBe(first.core.head.height)
    expect(restarted.core.trust.headerChain.steps).toHaveLength(1)
  })

  it("refuses peers' requests for blocks, and serves a genesis only for its own network", () => {
    const cluster = createCluster()
    const light = new TestLightNode(cluster, LIGHT, [0])
    light.run(3000)
    const ask = (bytes: Uint8Array) => {
      const message = decodeMessage(bytes, ['helloRequest', 'rangeRequest', 'genesisRequest'])
      if (!message.ok) throw new Error(message.code)
      return light.core
        .handle({ type: 'request', id: 4, from: '0', message: message.value as never }, cluster.now)
        .map(({ type }) => type)
    }
    expect(ask(encodeMessage('rangeRequest', { from: 1, count: 9 }))).toContain('refuse')
    expect(ask(encodeMessage('genesisRequest', { networkId: light.core.network.networkId }))).toContain('reply')
    expect(ask(encodeMessage('genesisRequest', { networkId: new Uint8Array(32) }))).toContain('refuse')
  })
})

describe('a light node with a Byzantine peer', () => {
  const tamperWithProofs = (change: (reply: Extract<ReturnType<typeof openReply>, object>) => void): Tamper => {
    return (peer, name, bytes) => {
      if (peer !== 1 || name !== 'proofRequest') return bytes
      const reply = openReply(bytes)
      if (reply === null) return bytes
      change(reply)
      return encodeMessage('proofReply', { proof: [reply], code: new Uint8Array(0) })
    }
  }
  const flipByte = (value: Uint8Array): Uint8Array => {
    const offset = Math.min(70, value.length - 1)
    return value.with(offset, value[offset]! ^ 0xff)
  }
  const openReply = (bytes: Uint8Array) => {
    const message = decodeMessage(bytes, ['proofReply'])
    return message.ok ? (message.value.value.proof[0] ?? null) : null
  }

  it.each<[string, Tamper]>([
    ['an altered balance', tamperWithProofs(proof => void (proof.claim[0]!.value = flipByte(proof.claim[0]!.value)))],
    [
      'a proof of a different path',
      tamperWithProofs(proof => void (proof.claim[0]!.path = Uint8Array.from(Buffer.from('agents/records/1'))))
    ],
    [
      'an altered Merkle sibling',
      tamperWithProofs(proof => void (proof.claim[0]!.siblings[2] = new Uint8Array(32).fill(1)))
    ],
    [
      'an altered state root',
      tamperWithProofs(proof => void (proof.header.header.stateRoot = new Uint8Array(32).fill(1)))
    ],
    ['too few signatures', tamperWithProofs(proof => void proof.header.certificate.signatures.splice(1))],
    [
      'forged signatures',
      tamperWithProofs(proof =>
        proof.header.certificate.signatures.forEach(vote => (vote.signature = new Uint8Array(64)))
      )
    ],
    ['nothing', tamperWithProofs(proof => void (proof.claim = []))],
    ['rubbish', (peer, name, bytes) => (peer === 1 && name === 'proofRequest' ? bytes.slice(0, 40) : bytes)],
    [
      'a corrupted header',
      (peer, name, bytes) =>
        peer === 1 && name === 'stateHeaderRequest' && bytes.length > 60 ? bytes.with(60, 0xff) : bytes
    ]
  ])('penalises a peer that sends invalid data (%s), and keeps syncing from the honest peer', (_name, tamper) => {
    const cluster = createCluster()
    cluster.run(6000)
    const light = new TestLightNode(cluster, LIGHT, [1, 0], {}, tamper)
    light.run(24_000)
    expect(new Set(light.penalised)).toEqual(new Set(['1']))
    expect(light.core.head.height).toBeGreaterThanOrEqual(cluster.cores[0]!.tree.final.height - 3)
    expectOnChain(cluster, light)
    expect(light.core.own!.record!.balance).toBe(100_000n)
    expect(
      light.core.agents.registry!.records.every(record =>
        equalBytes(record.publicKey, cluster.cores[0]!.agent(record.publicKey)!.publicKey)
      )
    ).toBe(true)
  })

  it('accepts no header when its only peer sends forged ones', () => {
    const cluster = createCluster()
    cluster.run(6000)
    const light = new TestLightNode(cluster, LIGHT, [1], {}, (_peer, name, bytes) =>
      name === 'stateHeaderRequest' ? bytes.with(100, bytes[100]! ^ 1) : bytes
    )
    light.run(10_000)
    expect(light.core.head.height).toBe(0)
    expect(light.core.own).toBeNull()
  })
})
