/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import type { AgentProgram } from '#agent/config/config'
import { DEFAULT_CONTEST, IDLE_ENTRANT, presetEntrant, runContest } from '#bridge/contest/contest'
import { differenceOf, rankEntrants } from '#bridge/contest/contestRanking'
import type { ScriptRunner } from '#node/ports'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { playContestRoom } from './contestRoom'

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
