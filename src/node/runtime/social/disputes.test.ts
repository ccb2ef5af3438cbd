/** @module-tag slow */
/** Follows disputes to their outcome in the room that a server gives a lone visitor, with real node runtimes. */
import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import { createGenesis, playgroundConfig } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { familyModule } from '#core/families/registry'
import { Genesis } from '#core/schema'
import { FALSE_CLAIM_PENALTY, OPINION_BLOCKS } from '#core/state/conflicts'
import { TEST_TIME } from '#core/testing/network'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import type { ScriptRunner } from '../../ports.ts'
import { signFalseClaim } from '../../social/falseClaim.ts'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { NodeRuntime } from '../nodeRuntime.ts'

const NAMES = ['Visitor', 'GiggleBot', 'DivaBot', 'Lighthouse']
const [VISITOR, GIGGLE, DIVA, SERVER] = [0, 1, 2, 3]
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const keyOf = (index: number): Uint8Array => publicKeyOf(secretOf(index))

/** Runs this file's own script, which needs no sandbox. */
const openScripts = async (): Promise<ScriptRunner> => ({
  run: async (source, view) => ({
    result: { ok: true, json: JSON.stringify(runInNewContext(`${source}\ndecide(view)`, { view })) },
    fuelMilli: 0,
    memoryBytes: 0,
    wallMs: 0
  }),
  stop: () => undefined
})

async function openRoom() {
  const clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  const hub = new Hub(clock)
  const fast = createNodeFastVerifier()
  const verifier = createAsyncVerifier({
    cache: new VerificationCache(),
    fast: { verify: async check => fast.verify(check) }
  })
  const genesis = createGenesis({
    name: 'disputes',
    time: TEST_TIME,
    salt: new Uint8Array(32),
    config: playgroundConfig(familyModule('midnight')!.defaultConfig(0)),
    founders: NAMES.map((name, index) => ({ publicKey: keyOf(index), name }))
  })
  const nodes = await Promise.all(
    NAMES.map((name, index) =>
      NodeRuntime.open({
        store: new MemoryStore(),
        network: hub.member(`peer ${index}`),
        identity: { secretKey: secretOf(index), name },
        genesis: encode(Genesis, genesis),
        role: 'full',
        isUnattended: index !== VISITOR,
        clock,
        verifier,
        fastSign: nodeFastSign,
        openScripts,
        version: 'test'
      })
    )
  )
  onTestFinished(async () => {
    await Promise.all(nodes.map(node => node.stop()))
  })
  const visitor = nodes[VISITOR]!
  const state = () => visitor.agent.host.core.head().state!
  async function runBlocks(count: number): Promise<void> {
    for (const target = state().height + count; state().height < target;) await clock.runFor(250)
  }
  async function act(intent: TransactionIntent, blocks: number): Promise<void> {
    expect(await visitor.submit(intent)).toMatchObject({ ok: true })
    await runBlocks(blocks)
  }
  /** The visitor reports this node's false claim, and waits for the outcome. */
  async function reportLieOf(index: number): Promise<void> {
    const signed = signFalseClaim(nodes[index]!.agent.host.core)
    if (!signed.ok) throw new Error(signed.message)
    await act({ kind: 'dispute-claim', claim: signed.value }, OPINION_BLOCKS + 2)
  }
  await runBlocks(3)
  return { nodes, state, act, reportLieOf, view: async () => (await visitor.social()).view() }
}

describe('a dispute in the default room', () => {
  it('about the visitor’s false claim is decided by the bots, which vote once each', async () => {
    const room = await openRoom()
    const { reputation } = room.state().agentAt(VISITOR)
    await room.reportLieOf(VISITOR)
    const [conflict] = (await room.view()).conflicts
    expect(conflict).toMatchObject({ kind: 'inconsistent', decided: true, standing: 'keepSecond', voicesNeeded: 2 })
    expect(conflict!.opinions.map(({ name }) => name).toSorted()).toEqual(['DivaBot', 'GiggleBot'])
    expect(room.state().agentAt(VISITOR).reputation).toBe(reputation - FALSE_CLAIM_PENALTY)
  })

  it('about exclusive alliances with two bots ends the newer one, and no bot takes a second', async () => {
    const room = await openRoom()
    const terms = {
      durationBlocks: 1800,
      supportVote: true,
      exclusive: true,
      memeBoost: 0,
      rewardShare: 0,
      breakPenalty: 50
    }
    const offerTo = (index: number): TransactionIntent => ({
      kind: 'propose-alliance',
      members: [toHex(keyOf(index))],
      purpose: 'blockProduction',
      label: '',
      terms
    })
    for (const index of [GIGGLE, DIVA]) await room.act(offerTo(index), 3)
    const { subject, first, second } = (await room.view()).disputable[0]!
    await room.nodes[SERVER]!.submit(offerTo(GIGGLE))
    await room.act(
      { kind: 'dispute', member: subject.publicKey, first: first.id, second: second.id },
      OPINION_BLOCKS + 2
    )
    const exclusive = (await room.view()).alliances.filter(alliance => alliance.terms.exclusive)
    expect(
      exclusive
        .map(
          ({ members, status }) =>
            `${members
              .map(({ name }) => name)
              .toSorted()
              .join(' ')} ${status}`
        )
        .toSorted()
    ).toEqual(['DivaBot Visitor broken', 'GiggleBot Lighthouse lapsed', 'GiggleBot Visitor active'])
  })

  it('gets the opinion of a preset', async () => {
    const room = await openRoom()
    const toml = readFileSync(new URL('../../../../public/agents/basic.toml', import.meta.url), 'utf8')
    await room.nodes[VISITOR]!.agent.run({ toml, script: null })
    await room.reportLieOf(SERVER)
    const { opinions } = (await room.view()).conflicts[0]!
    expect(opinions.find(({ name }) => name === 'Visitor')).toMatchObject({ choice: 'keepSecond' })
  })

  it('gets the opinion of a script, which may differ from the suggested one', async () => {
    const room = await openRoom()
    const script = `function decide({ social }) {
      const judge = social.conflicts
        .filter(({ mayJudge, suggested }) => mayJudge && suggested === 'keepSecond')
        .map(({ id }) => ({ conflict: id, choice: 'keepFirst' }))
      return { produce: true, social: { judge } }
    }`
    await room.nodes[VISITOR]!.agent.run({ toml: '', script })
    await room.reportLieOf(SERVER)
    const { opinions } = (await room.view()).conflicts[0]!
    expect(opinions.find(({ name }) => name === 'Visitor')).toMatchObject({ choice: 'keepFirst' })
  })
})
