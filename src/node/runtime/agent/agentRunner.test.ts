/**
 * Tests that a user's program is validated before it takes effect, is called once per height, stays
 * within its limits, and is disabled if it uses too many resources.
 * @module-tag slow
 */
import { beforeEach, describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import type { ScriptRun, ScriptView } from '#agent/script/view'
import type { TransactionIntent } from '#shared/api'
import { toHex } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { MEME_INTERVAL_BLOCKS } from '#agent/social/cycle'
import { AgentRunner, DRY_RUN_HEIGHTS } from './agentRunner.ts'
import { MAX_SCRIPT_LENGTH } from '#agent/config/config'
import type { AgentHost } from './agentRunner.ts'
import type { ScriptRunner } from '../../ports.ts'
import { TestCluster } from '../../testing/testCluster.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const successfulRun = (answer: unknown): ScriptRun => ({
  result: { ok: true, json: JSON.stringify(answer) },
  fuelMilli: 10,
  memoryBytes: 1000,
  wallMs: 5
})
const aborted: ScriptRun = {
  result: { ok: false, code: 'out-of-fuel', message: 'too slow', line: null },
  fuelMilli: 1000,
  memoryBytes: 0,
  wallMs: 350
}
const friend = toHex(signerAt(1).publicKey)

let cluster: TestCluster
let views: ScriptView[]
let answer: (view: ScriptView) => ScriptRun
let stops: number
let sent: { to: string; amount: string }[]
let runner: AgentRunner
/** The requested transactions (intents) other than transfers, with the height of each request. */
let socialIntents: { at: number; intent: TransactionIntent }[]

const sandbox = (): ScriptRunner => ({
  run: async (_source, view) => {
    views.push(view)
    return answer(view)
  },
  stop: () => {
    stops++
  }
})

beforeEach(() => {
  cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 2,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  views = []
  stops = 0
  sent = []
  socialIntents = []
  answer = () => successfulRun({ produce: true })
  runner = new AgentRunner(hostOf(async () => sandbox()))
})

function hostOf(openScripts: AgentHost['openScripts']): AgentHost {
  return {
    core: cluster.cores[0]!,
    now: () => cluster.now,
    links: () => [{ peerId: '1', transport: 'tab' }],
    input: input => void cluster.give(0, input),
    submit: async intent => {
      if (intent.kind !== 'transfer') {
        socialIntents.push({ at: cluster.cores[0]!.rounds.round, intent })
        return intent.kind === 'interact' && intent.to !== friend
          ? { ok: false, code: 'nobody', message: 'unknown key' }
          : { ok: true, value: { id: '00' } }
      }
      sent.push({ to: intent.to, amount: intent.amount })
      return intent.to === friend
        ? { ok: true, value: { id: '00' } }
        : { ok: false, code: 'bad-recipient', message: 'nobody' }
    },
    log: () => undefined,
    openScripts
  }
}

/** Advances virtual time, yielding to the event loop so that script calls can complete. */
async function advance(ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= 100) {
    cluster.run(100)
    runner.follow()
    await Promise.resolve()
    await new Promise(resolve => setImmediate(resolve))
  }
}

describe('starting an invalid program', () => {
  it.each([
    ['bad-config', { toml: 'max_transactions = 0', script: null }, /line 1, max_transactions/],
    ['bad-config', { toml: '= 3', script: 'x' }, /line 1/],
    ['script-too-long', { toml: '', script: 'x'.repeat(MAX_SCRIPT_LENGTH + 1) }, /32768/]
  ])('fails with the error code %s and keeps the previous configuration', async (code, program, message) => {
    await runner.run({ toml: 'max_transactions = 7', script: null })
    const result = await runner.run(program)
    expect(result).toMatchObject({ ok: false, code, message: expect.stringMatching(message) })
    expect(cluster.cores[0]!.production.config.maxTransactions).toBe(7)
  })

  it('rejects a script if the sandbox is unavailable or fails to load', async () => {
    for (const openScripts of [null, () => Promise.reject(new Error('offline'))]) {
      const without = new AgentRunner(hostOf(openScripts))
      expect(await without.run({ toml: 'max_transactions = 3', script: 'x' })).toMatchObject({
        ok: false,
        code: 'no-sandbox'
      })
      expect(cluster.cores[0]!.production.config.maxTransactions).toBe(DEFAULT_CONFIG.maxTransactions)
    }
  })
})

describe('a running script', () => {
  it('is called once per height, and its decision appears in the trace of the attempt to produce that block', async () => {
    answer = view => successfulRun({ produce: true, note: `for ${view.height}`, memory: view.height })
    await runner.run({ toml: '', script: 'x' })
    await advance(12_000)
    expect(views.length).toBeGreaterThan(4)
    expect(new Set(views.map(({ height }) => height)).size).toBe(views.length)
    for (const [i, view] of views.entries()) {
      expect(view.head.height).toBe(view.height - 1)
      for (const { maker, proposer } of [view.head, ...view.opinions]) expect(maker).toBe(proposer)
      expect(view.memory).toBe(i === 0 ? null : views[i - 1]!.height)
      expect(view.me.key).toBe(toHex(cluster.cores[0]!.publicKey))
    }
    const scriptedAttempts = cluster.cores[0]!.production.attempts().filter(({ scripted }) => scripted)
    expect(scriptedAttempts.length).toBeGreaterThan(1)
    expect(scriptedAttempts.every(({ note, height }) => note === `for ${height}`)).toBe(true)
    expect(runner.view().script).toMatchObject({
      state: 'running',
      problem: null,
      failures: 0,
      fuelMilli: 10,
      memoryBytes: 1000
    })
  })

  it('is not called, and so pays nothing, until its node has caught up', async () => {
    let isCurrent = false
    runner = new AgentRunner({ ...hostOf(async () => sandbox()), isCurrent: () => isCurrent })
    answer = () => successfulRun({ produce: true, transfers: [{ to: friend, amount: 1 }] })
    await runner.run({ toml: '[script_config]\nspend_limit = 1', script: 'x' })
    await advance(6000)
    expect([views, sent]).toEqual([[], []])
    isCurrent = true
    await advance(100)
    expect([views.map(({ height }) => height), sent.length]).toEqual([[cluster.cores[0]!.rounds.round], 1])
  })

  it('is ignored for a height when its decision exceeds the spend limit', async () => {
    answer = () => successfulRun({ produce: false, transfers: [{ to: friend, amount: 1 }] })
    await runner.run({ toml: '', script: 'x' })
    const before = cluster.cores[0]!.tree.final.height
    await advance(8000)
    expect(cluster.cores[0]!.production.attempts().some(({ outcome }) => outcome === 'accepted')).toBe(true)
    expect(cluster.cores[0]!.tree.final.height).toBeGreaterThan(before)
    expect(runner.view().script?.problem).toContain('spend limit')
    expect(sent).toEqual([])
  })

  it('cannot exceed its total spend limit, and rejected transfers do not count towards that limit', async () => {
    answer = view =>
      successfulRun({ produce: true, transfers: view.limits.spendLeft >= 400 ? [{ to: friend, amount: 400 }] : [] })
    await runner.run({ toml: '[script_config]\nspend_limit = 1', script: 'x' })
    await advance(12_000)
    expect(sent).toHaveLength(2)
    expect(runner.view().script).toMatchObject({ spent: 800, spendLimit: 1000 })
    answer = () => successfulRun({ produce: true, transfers: [{ to: 'cc'.repeat(32), amount: 200 }] })
    await advance(4000)
    expect(runner.view().script).toMatchObject({ spent: 800, problem: expect.stringContaining('rejected') })
  })

  describe('on a node that stores what it has spent', () => {
    const PROGRAM = { toml: '[script_config]\nspend_limit = 1', script: 'x' }
    let stored: number
    /** How many transfers had been sent when each sum reached the store. */
    let writes: [total: number, sent: number][]

    function restart(isStoreWorking = true): void {
      const store = async (total: number): Promise<boolean> => {
        await new Promise(resolve => setImmediate(resolve))
        if (!isStoreWorking) return false
        writes.push([(stored = total), sent.length])
        return true
      }
      runner.stop()
      runner = new AgentRunner({ ...hostOf(async () => sandbox()), spending: { read: () => stored, store } })
    }

    beforeEach(() => {
      stored = 0
      writes = []
      answer = view =>
        successfulRun({ produce: true, transfers: view.limits.spendLeft > 0 ? [{ to: friend, amount: 500 }] : [] })
    })

    it('stores each sum before it sends, and spends no more until its owner renews the limit', async () => {
      for (let start = 0; start < 2; start++) {
        restart()
        await runner.run(PROGRAM)
        await advance(8000)
      }
      expect(writes).toEqual([
        [500, 0],
        [1000, 1]
      ])
      expect(sent).toHaveLength(2)
      await runner.run(PROGRAM, undefined, true)
      await advance(8000)
      expect(sent).toHaveLength(4)
    })

    it('sends nothing while the store fails', async () => {
      restart(false)
      await runner.run(PROGRAM)
      await advance(4000)
      expect(sent).toEqual([])
      expect(runner.view().script?.problem).toContain('cannot store what the script has spent')
    })
  })

  it('is disabled after three consecutive aborted calls while the node keeps finalising blocks', async () => {
    answer = () => aborted
    await runner.run({ toml: '', script: 'x' })
    await advance(16_000)
    expect(views).toHaveLength(3)
    expect(stops).toBe(1)
    expect(runner.view().script).toMatchObject({ state: 'stopped', failures: 3, problem: 'too slow' })
    expect(cluster.cores[0]!.tree.final.height).toBeGreaterThan(5)
  })

  it('takes over meme and alliance actions from the configuration, and obeys the same rate limit on memes', async () => {
    const social = {
      meme: { text: 'gm', tags: ['calm'], targets: [friend] },
      words: [{ to: friend, what: 'support' }],
      answers: [{ alliance: 'ab'.repeat(32), accept: true }]
    }
    answer = () => successfulRun({ produce: true, social })
    const toml =
      '[meme_config]\nenabled = true\nquality_threshold = 0\n[social_config]\nalliance_formation = true\ninfluence_threshold = 0'
    await runner.run({ toml, script: 'x' })
    await advance(50_000)
    const intentsOfKind = (kind: TransactionIntent['kind']) =>
      socialIntents.filter(({ intent }) => intent.kind === kind)
    const memes = intentsOfKind('meme')
    expect(memes.length).toBeGreaterThanOrEqual(2)
    for (const [i, { at }] of memes.entries())
      if (i > 0) expect(at - memes[i - 1]!.at).toBeGreaterThanOrEqual(MEME_INTERVAL_BLOCKS)
    // The configuration makes the first meme, before the script's first decision arrives.
    expect(memes.slice(1).every(({ intent }) => intent.kind === 'meme' && intent.draft.content.format === 'text')).toBe(
      true
    )
    expect(intentsOfKind('interact').length).toBeGreaterThan(10)
    expect(intentsOfKind('accept-alliance').length).toBeGreaterThan(10)
    expect(intentsOfKind('propose-alliance').length).toBeLessThanOrEqual(1)
    expect(views.at(-1)!.social!.people.map(({ key }) => key)).toEqual([friend])
    expect(runner.view().social!.at, 'the social agent still updates its view').toBeGreaterThan(10)
    // When the script stops returning social actions, the configuration takes over again.
    socialIntents = []
    answer = () => successfulRun({ produce: true })
    await advance(30_000)
    expect(
      intentsOfKind('meme').some(({ intent }) => intent.kind === 'meme' && intent.draft.content.format === 'picture')
    ).toBe(true)
  })

  it('loses control of meme and alliance actions to the configuration once the script is disabled', async () => {
    const toml = '[meme_config]\nenabled = true\nquality_threshold = 0'
    answer = () => successfulRun({ produce: true, social: {} })
    await runner.run({ toml, script: 'x' })
    await advance(6000)
    socialIntents = []
    answer = () => aborted
    await advance(40_000)
    expect(runner.view().script).toMatchObject({ state: 'stopped' })
    expect(socialIntents.some(({ intent }) => intent.kind === 'meme')).toBe(true)
  })

  it('keeps running and reports the reason when the node rejects a social action', async () => {
    answer = () => successfulRun({ produce: true, social: { words: [{ to: 'cc'.repeat(32), what: 'oppose' }] } })
    await runner.run({ toml: '', script: 'x' })
    await advance(6000)
    expect(runner.view().script).toMatchObject({
      state: 'running',
      problem: 'An interaction was rejected: unknown key'
    })
  })

  it('is not blamed for a reaction that its agent had already sent', async () => {
    let rejections = 0
    runner = new AgentRunner({
      ...hostOf(async () => sandbox()),
      submit: async ({ kind }) => {
        if (kind === 'react') rejections++
        return { ok: false, code: 'already-reacted', message: 'You have already reacted to this meme.' }
      }
    })
    answer = () =>
      successfulRun({ produce: true, social: { reactions: [{ meme: 'aa'.repeat(32), reaction: 'love' }] } })
    await runner.run({ toml: '', script: 'x' })
    await advance(6000)
    expect(rejections).toBeGreaterThan(0)
    expect(runner.view().script).toMatchObject({ state: 'running', problem: null })
  })

  it('has no effect if its result arrives after the user has replaced the script', async () => {
    let resolveLate: (run: ScriptRun) => void = () => undefined
    const slow: ScriptRunner = { run: () => new Promise(resolve => (resolveLate = resolve)), stop: () => undefined }
    runner = new AgentRunner(hostOf(async () => slow))
    await advance(3000)
    await runner.run({ toml: '', script: 'x' })
    await runner.run({ toml: 'max_transactions = 5', script: null })
    resolveLate(successfulRun({ produce: false }))
    await advance(8000)
    expect(runner.view().script).toBeNull()
    expect(cluster.cores[0]!.production.attempts()[0]!.scripted).toBe(false)
  })
})

describe('a dry run', () => {
  it("calls the script for each recent height in order and carries the script's memory between calls, without affecting the node", async () => {
    await advance((DRY_RUN_HEIGHTS + 6) * 2000)
    answer = view => successfulRun({ produce: view.height % 2 === 0, memory: view.height, note: String(view.memory) })
    const result = await runner.dryRun({ toml: '', script: 'x' })
    const rows = result.ok ? result.value : []
    expect(rows).toHaveLength(DRY_RUN_HEIGHTS)
    expect(rows.map(({ height }) => height)).toEqual([...rows.map(({ height }) => height)].sort((a, b) => b - a))
    expect(rows.at(-1)!.decision!.note).toBe('null')
    expect(rows[0]).toMatchObject({ proposer: expect.any(String) })
    expect(rows[0]!.decision).toMatchObject({ produce: rows[0]!.height % 2 === 0, note: String(rows[1]!.height) })
    expect(stops).toBe(1)
    expect(sent).toEqual([])
    expect(cluster.cores[0]!.production.attempts().every(({ scripted }) => !scripted)).toBe(true)
  })

  it('reports script errors per height, and fails if there is no block or no script', async () => {
    expect(await runner.dryRun({ toml: '', script: 'x' })).toMatchObject({ ok: false, code: 'no-blocks' })
    expect(await runner.dryRun({ toml: '', script: null })).toMatchObject({ ok: false, code: 'no-script' })
    await advance(6000)
    answer = () => ({ ...aborted, result: { ok: false, code: 'threw', message: 'TypeError: x', line: 3 } })
    const result = await runner.dryRun({ toml: '', script: 'x' })
    expect(result.ok && result.value[0]).toMatchObject({ decision: null, problem: 'TypeError: x', line: 3 })
  })
})
