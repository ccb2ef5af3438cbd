/**
 * Generates the golden vectors in vectors/chaos.json. They cover a chain on which one producer
 * joins and one leaves, a chain with a single producer, and the scores of all nine personalities. A
 * test regenerates and compares them, and recomputes what it can with an independent hash
 * implementation.
 */
import { toHex, u32le } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { taggedHash } from '#core/crypto/hash'
import { playgroundConfig } from '#core/chain/genesis'
import { Genesis, ProducerPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { opinionBytes, signTransaction } from '#core/crypto/signing'
import { TX_PRODUCER } from '#core/transactions/dispatcher'
import { evaluateBlock, NEUTRAL_FACTS, whimOf } from '#core/opinions/blockEvaluation'
import type { EvaluationFacts } from '#core/opinions/blockEvaluation'
import { createOpinion } from '#core/opinions/opinion'
import { PERSONALITIES } from '#core/opinions/personalities'
import { appendBlock, compose, createNetwork, signerAt } from '#core/testing/network'
import type { TestNetwork } from '#core/testing/network'
import { encodeMessage } from '#core/encoding/wire'
import { chaos } from '../rules.ts'
import { STATE_VERSION } from '#core/state/version'

/**
 * The number of heights in the generated chain. It covers four round-robin cycles of four or five
 * producers.
 */
const VECTOR_HEIGHTS = 18

function transactionsAt(height: number, network: TestNetwork): Transaction[] {
  const { networkId, signers } = network
  const late = signerAt(4)
  const payload = encode(ProducerPayload, { on: 1 })
  if (height === 2) return [compose.register(networkId, late, 'Ørsted')]
  if (height === 3)
    return [signTransaction(networkId, { kind: TX_PRODUCER, sender: late.publicKey, nonce: 1, fee: 0n, payload }, late)]
  if (height === 4) return [compose.transfer(networkId, signers[0]!, 0, signers[1]!.publicKey, 1234n, 5n)]
  if (height === 12) return [compose.leave(networkId, signers[3]!, 0)]
  return []
}

function blockVector(entry: BlockEntry, parent: BlockEntry, network: TestNetwork): object {
  const { header } = entry
  const family = network.rules.familyOf(parent.state!)
  return {
    height: header.height,
    rankSeed: toHex(parent.state!.chain.previousSeed),
    memoryBefore: toHex(parent.state!.memory),
    memoryAfter: toHex(entry.state!.memory),
    ranking: family
      .ranking(parent.state!)
      .map(({ publicKey, ticket }) => ({ publicKey: toHex(publicKey), ticket: toHex(ticket) })),
    missed: family.missed(parent.state!, header).map(toHex),
    timestamp: header.timestamp,
    proposer: toHex(header.proposer),
    rank: header.rank,
    vrf: toHex(header.vrf),
    seed: toHex(header.seed),
    txRoot: toHex(header.txRoot),
    stateRoot: toHex(header.stateRoot),
    hash: entry.hash,
    signature: toHex(entry.signature)
  }
}

function chain(
  founders: number,
  heights: number,
  transactions: (height: number, network: TestNetwork) => Transaction[]
): object {
  const network = createNetwork(founders, {
    schemaVersion: STATE_VERSION,
    config: playgroundConfig(chaos.defaultConfig(0)),
    heartbeatTtl: 1000
  })
  const agents = network.signers.map(({ publicKey }) => toHex(publicKey))
  // The agent that registers during the run also proposes later, so its signer is needed.
  network.signers.push(signerAt(founders))
  let parent = network.tree.final
  const blocks: object[] = []
  for (let height = 1; height <= heights; height++) {
    const entry = appendBlock(network, parent, {
      rank: founders > 1 && height % 4 === 0 ? 2 : 0,
      transactions: transactions(height, network)
    })
    blocks.push(blockVector(entry, parent, network))
    parent = entry
  }
  return {
    genesis: toHex(encode(Genesis, network.genesis)),
    networkId: toHex(network.networkId),
    genesisSeed: toHex(network.tree.final.header.seed),
    agents,
    blocks
  }
}

/**
 * The sample blocks that each validator personality scores. Each block is given as the facts that
 * affect its score. The samples range from a neutral block to blocks that combine many factors.
 */
const SITUATIONS: readonly Partial<EvaluationFacts>[] = [
  {},
  { technical: 600, meme: null },
  {
    technical: 733,
    fees: 7n,
    offers: [
      { amount: 2n, paid: true },
      { amount: 50n, paid: false }
    ],
    drama: 2,
    seen: { approve: 2, reject: 3 }
  },
  {
    technical: 400,
    social: 350,
    acceptance: 100,
    standing: 'rival',
    mood: 'frustrated',
    slightAge: 20,
    seen: { approve: 9, reject: 0 }
  },
  { equivocated: true, mood: 'excited', standing: 'ally' },
  { technical: 0, social: 0, meme: 0, drama: 0, acceptance: 0, own: true }
]

function judgements(): object[] {
  const evaluatorKey = signerAt(0).publicKey
  return PERSONALITIES.flatMap((personality, i) =>
    SITUATIONS.map((situation, j) => {
      const facts = { ...NEUTRAL_FACTS, ...situation }
      const whim = { judge: evaluatorKey, block: taggedHash('test-block', u32le(SITUATIONS.length * i + j)) }
      return {
        type: personality.type,
        judge: toHex(whim.judge),
        block: toHex(whim.block),
        facts: {
          ...facts,
          fees: String(facts.fees),
          offers: facts.offers.map(({ amount, paid }) => ({ amount: String(amount), paid }))
        },
        whim: whimOf(personality.chaos, whim),
        ...evaluateBlock(personality, facts, whim)
      }
    })
  )
}

function opinion(): object {
  const signer = signerAt(0)
  const { networkId } = createNetwork(1, { schemaVersion: STATE_VERSION })
  const hash = taggedHash('test-block', u32le(7))
  const judgement = evaluateBlock(PERSONALITIES[4]!, NEUTRAL_FACTS, { judge: signer.publicKey, block: hash })
  const signedOpinion = createOpinion(networkId, { height: 7, hash }, judgement, signer)
  return {
    networkId: toHex(networkId),
    signedBytes: toHex(opinionBytes(networkId, signedOpinion)),
    message: toHex(encodeMessage('opinion', signedOpinion)),
    signature: toHex(signedOpinion.signature)
  }
}

/** @returns JSON-serialisable data, with hashes and keys in hex and amounts in decimal */
export function chaosVectors(): object {
  return {
    about:
      'Golden vectors of chaos. Made by src/core/families/chaos/testing/vectors.ts; vectors.test.ts beside it compares and recomputes.',
    chain: chain(4, VECTOR_HEIGHTS, transactionsAt),
    alone: chain(1, 3, () => []),
    judgements: judgements(),
    opinion: opinion()
  }
}
