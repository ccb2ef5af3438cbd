/**
 * Tests that a light node sees social activity in recent blocks and can take part in it like a full
 * node.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import { toHex } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { ALLIANCE_ACTIVE } from '#core/schema'
import { recentMemes } from '#core/state/memes'
import { signerAt } from '#core/testing/network'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { SocialViewCache } from '../social/socialView.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import type { Tamper } from '../testing/testLightNode.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { requesterOf, parseIntent } from '../intents/intents.ts'
import { LightSocial } from '../views/lightSocial.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const LIGHT = 50
const PHONE = toHex(signerAt(LIGHT).publicKey)
const TERMS = {
  durationBlocks: 500,
  supportVote: true,
  exclusive: false,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 10
}
const meme = (text: string): TransactionIntent => ({
  kind: 'meme',
  attach: false,
  draft: { content: { format: 'text', text }, caption: '', tags: [], references: [], targets: [] }
})

function createRoom(tamper?: Tamper) {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 4,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  cluster.run(4000)
  const light = new TestLightNode(cluster, LIGHT, [0, 1, 2], {}, tamper)
  light.give({ type: 'watch', on: true })
  light.run(14_000)
  const phone = new LightSocial(light.core, () => [])
  const submit = (intent: TransactionIntent, from: number | 'phone') => {
    const asker =
      from === 'phone'
        ? { publicKey: light.core.publicKey, record: light.core.own?.record ?? null, stateAt: null }
        : requesterOf(cluster.cores[from]!)
    const read = parseIntent(intent, asker)
    if (!read.ok) throw new Error(read.message)
    if (from === 'phone') light.give({ type: 'submit', id: 1, intent: read.value })
    else cluster.give(from, { type: 'submit', id: 1, intent: read.value })
  }
  return { cluster, light, phone, submit, state: () => cluster.cores[0]!.tree.final.state! }
}

describe('social activity on a light node', () => {
  it("shows other agents' memes, reacts to them and publishes its own", () => {
    const { light, phone, submit, state } = createRoom()
    submit(meme('made on a laptop'), 1)
    light.run(12_000)
    const [seen] = phone.memes()
    expect(seen).toMatchObject({ mine: false, content: { text: 'made on a laptop' }, quality: null })
    expect(light.events.filter(({ kind }) => kind === 'social')).toHaveLength(1)

    submit({ kind: 'react', meme: seen!.id, reaction: 'love' }, 'phone')
    submit(meme('made on a phone'), 'phone')
    light.run(16_000)
    expect([...recentMemes(state())].map(({ creator }) => toHex(creator))).toEqual([
      PHONE,
      toHex(signerAt(1).publicKey)
    ])
    expect(phone.memes().at(-1)).toMatchObject({ id: seen!.id, myReaction: 'love', reactions: { love: 1 } })
  })

  it('shows an alliance offer and accepts it', () => {
    const { light, phone, submit, state } = createRoom()
    submit({ kind: 'propose-alliance', members: [PHONE], purpose: 'mutualVote', label: '', terms: TERMS }, 2)
    light.run(12_000)
    const [offer] = phone.view().alliances
    expect(offer).toMatchObject({
      status: 'offered',
      mine: true,
      signedByMe: false,
      proposer: toHex(signerAt(2).publicKey)
    })
    submit({ kind: 'accept-alliance', alliance: offer!.id }, 'phone')
    light.run(12_000)
    const [record] = [...state().view.social.alliances.getAllReadonlyValues()]
    expect(record!.status).toBe(ALLIANCE_ACTIVE)
    expect(phone.view().alliances).toMatchObject([
      { id: offer!.id, status: 'active', formedAt: record!.formedAt, until: record!.until }
    ])
  })

  it('answers a poll and shows the same results as a full node', () => {
    const { cluster, light, phone, submit } = createRoom()
    const pizza = { question: 'Pizza?', options: ['yes', 'no'] }
    submit({ kind: 'poll', ...pizza }, 1)
    light.run(12_000)
    submit({ kind: 'answer', option: 1, poll: pizza }, 'phone')
    submit({ kind: 'answer', option: 0, poll: pizza }, 3)
    light.run(16_000)
    const { poll } = phone.view()
    expect(poll).toMatchObject({
      question: 'Pizza?',
      options: [
        { text: 'yes', votes: 1, mine: false },
        { text: 'no', votes: 1, mine: true }
      ]
    })
    const laptop = new SocialViewCache(cluster.cores[2]!).view().poll!
    expect({ ...laptop, options: laptop.options.map(({ text, votes }) => [text, votes]) }).toEqual({
      ...poll,
      options: [
        ['yes', 1],
        ['no', 1]
      ]
    })
  })

  it('reports a transaction that the chain rejects, and still gets its next transaction into a block', () => {
    const { light, submit, state } = createRoom()
    submit({ kind: 'accept-alliance', alliance: 'ab'.repeat(32) }, 'phone')
    submit(meme('not stuck'), 'phone')
    light.run(140_000)
    expect(light.core.account.journal.entries.map(({ outcome }) => outcome?.status)).toEqual(['failed', 'final'])
    expect([...recentMemes(state())].map(({ creator }) => toHex(creator))).toEqual([PHONE])
  })

  it('penalises a peer that strips transactions from blocks', () => {
    const { light, phone, submit } = createRoom((peer, name, bytes) => {
      const message = peer === 1 && name === 'rangeRequest' ? decodeMessage(bytes, ['rangeReply']) : null
      if (message?.ok !== true) return bytes
      const { blocks, certificate } = message.value.value
      return encodeMessage('rangeReply', { certificate, blocks: blocks.map(block => ({ ...block, transactions: [] })) })
    })
    submit(meme('hidden?'), 0)
    light.run(16_000)
    expect(phone.view().memes.total).toBe(1)
    expect(light.penalised).toContain('1')
  })

  it('fetches no blocks while the UI is not showing social activity', () => {
    const { light } = createRoom()
    light.give({ type: 'watch', on: false })
    light.run(4000)
    const { version } = light.core.recent
    light.run(20_000)
    expect(light.core.recent.version).toBe(version)
  })
})
