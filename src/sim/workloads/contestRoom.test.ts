/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import type { AgentProgram } from '#agent/config/config'
import type { ScriptView } from '#agent/script/view'
import { DEFAULT_CONTEST, IDLE_ENTRANT, presetEntrant, runContest } from '#shared/contest/contest'
import { differenceOf, rankEntrants } from '#shared/contest/contestRanking'
import type { ScriptRunner } from '#node/ports'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { playContestRoom, playSharedRoom } from './contestRoom'

const readAgent = (file: string) => readFileSync(new URL(`../../../public/agents/${file}`, import.meta.url), 'utf8')
const scripted = (script: string): AgentProgram => ({ toml: '', script })
const attentive = scripted(readAgent('attentive.js'))

let sandbox: ScriptRunner
beforeAll(async () => void (sandbox = await openScriptsInProcess()))

const play = (program: AgentProgram, seed = 1, blocks = 12, scripts = sandbox) =>
  playContestRoom(program, seed, blocks, { fastVerify: null, scripts, nextTask: () => setImmediate() })

describe('a room of a contest', () => {
  it('gives the same result even if the machine is so busy that every call times out once', async () => {
    let calls = 0
    const result = { ok: false, code: 'killed', message: 'Too slow.', line: null } as const
    const busy: ScriptRunner = {
      run: async (source, view) =>
        calls++ % 2 === 0 ? { result, fuelMilli: 0, memoryBytes: 0, wallMs: 0 } : sandbox.run(source, view),
      stop: () => undefined
    }
    const calm = await play(attentive)
    expect(calm).toMatchObject({ ok: true, score: { warning: null } })
    expect(await play(attentive, 1, 12, busy)).toEqual(calm)
  })

  it('follows the script and the configuration', async () => {
    expect(await play(scripted('const decide = () => ({ produce: false })'))).toMatchObject({
      score: { blocksWon: 0, turnsLost: 3 }
    })
    expect(await play({ toml: readAgent('performance.toml'), script: null })).toMatchObject({ score: { memes: 0 } })
    const meme = await play({ toml: readAgent('meme.toml'), script: null })
    expect(meme.ok && meme.score.memes).toBeGreaterThan(0)
  })

  it('shows a script why validators dislike its blocks', async () => {
    const script = `function decide({ social }) {
      const reason = social.people.flatMap(({ opinion }) => opinion?.reasons ?? []).find(({ points }) => points < 0)
      if (reason) throw reason.name
      return { produce: true }
    }`
    expect(await play(scripted(script))).toMatchObject({
      score: { warning: { message: expect.stringMatching(/: (meme|social|fees)$/) } }
    })
  })

  it.each([
    [{ toml: '\nblock_intervall = 1', script: null }, 'toml', 2, /block_interval/],
    [scripted('\nfunction decide( {{'), 'script', 2, /^SyntaxError/],
    [scripted('function choose() {}'), 'script', null, /no function “decide”/],
    [scripted('function decide() {\n  for (;;) Math.abs(1)\n}'), 'script', 2, /ran out of fuel/],
    [scripted('function decide(view) {\n\n  return view.no.such\n}'), 'script', 3, /^TypeError/],
    [scripted('const decide = () => ({ produce: 1 })'), 'script', null, /produce must be true or false/]
  ])('reports the cause and line of a broken entry, case %#', async (program, part, line, cause) => {
    expect(await play(program, 1, 5)).toEqual({
      ok: false,
      problem: { part, line, message: expect.stringMatching(cause) }
    })
  })
})

describe('a room with backing', () => {
  const platformWith = (scripts: ScriptRunner) => ({ fastVerify: null, scripts, nextTask: () => setImmediate() })
  function spyOn(views: ScriptView[]): ScriptRunner {
    return { run: (source, view) => (views.push(view), sandbox.run(source, view)), stop: () => undefined }
  }

  it('shows a script the tickets, and whose ticket won each block', async () => {
    const views: ScriptView[] = []
    await playContestRoom(attentive, 1, 24, platformWith(spyOn(views)), true)
    const { backing, me, head } = views.at(-1)!
    const { tickets, chance, proposers, lenders, wins } = backing!
    const borrowed = lenders
      .flatMap(({ backs }) => backs)
      .reduce((sum, { key, share }) => sum + (key === me.key ? share : 0), 0)
    expect(tickets).toBe(proposers.length + lenders.length)
    expect(borrowed).toBeGreaterThan(1000)
    expect(Math.abs(chance - (1000 + borrowed) / tickets)).toBeLessThan(2)
    expect(wins).toHaveLength(head.height)
    expect(wins[0]).toMatchObject({ height: head.height, proposer: head.proposer })
    const lentWins = wins.filter(({ lender }) => lender !== null)
    expect(lentWins.length).toBeGreaterThan(0)
    for (const { height, proposer, lender } of lentWins) {
      const draw = views.find(view => view.height === height)!.backing!
      expect(draw.lenders.find(({ key }) => key === lender)!.backs.map(({ key }) => key)).toContain(proposer)
    }
  })

  it('lets the attentive example and a preset earn twice an idle agent’s blocks from the bots', async () => {
    const expectedBlocks = async (program: AgentProgram) => {
      const result = await playContestRoom(program, 1, 40, platformWith(sandbox), true)
      expect(result).toMatchObject({ ok: true, score: { warning: null } })
      return result.ok ? result.score.expectedBlocks! : NaN
    }
    const idle = await expectedBlocks(IDLE_ENTRANT.program)
    expect(await expectedBlocks(attentive)).toBeGreaterThan(2 * idle)
    expect(await expectedBlocks({ toml: readAgent('meme.toml'), script: null })).toBeGreaterThan(2 * idle)
  })

  it('divides its blocks among the entrants of a tournament, and blames only a broken one', async () => {
    const skipper = scripted('const decide = () => ({ produce: false })')
    const field = [attentive, attentive, IDLE_ENTRANT.program, skipper]
    const result = await playSharedRoom(field, 1, 12, platformWith(sandbox))
    const scores = result.ok ? result.scores : []
    expect(scores.map(({ warning }) => warning)).toEqual([null, null, null, null])
    expect(scores.reduce((sum, { blocksWon }) => sum + blocksWon, 0)).toBe(12)
    expect(scores[3]!.blocksWon).toBe(0)
    expect(await playSharedRoom([...field, scripted('{{')], 1, 12, platformWith(sandbox))).toMatchObject({
      problems: [null, null, null, null, { part: 'script', line: 1 }]
    })
  })
})

it('the attentive example still publishes once it has used all its lines', async () => {
  expect(await play(attentive, 1, 100)).toMatchObject({ score: { warning: null, memes: 13 } })
})

it('an idle agent loses turns, a preset keeps its own, and the attentive example takes some more', async () => {
  const results = await runContest(
    [
      { kind: 'file', name: 'attentive', program: attentive },
      presetEntrant('meme', readAgent('meme.toml')),
      IDLE_ENTRANT
    ],
    DEFAULT_CONTEST,
    play
  )
  const [first, second, third] = rankEntrants(results)
  expect([first, second, third]).toMatchObject([
    { entrant: { name: 'attentive' }, warning: null },
    { entrant: { name: 'meme' } },
    { entrant: IDLE_ENTRANT }
  ])
  expect(first!.blocksWon.mean).toBeGreaterThanOrEqual(12)
  expect(third!.blocksWon.mean).toBeLessThanOrEqual(7)
  expect(differenceOf(first!, second!, 'blocksWon').isClear).toBe(true)
  expect(differenceOf(second!, third!, 'blocksWon').isClear).toBe(true)
  expect(first!.influence.mean).toBeGreaterThan(2 * third!.influence.mean)
})
