/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import type { AgentProgram } from '#agent/config/config'
import { HOUSE_AGENTS } from '#agent/config/presets'
import type { ScriptView } from '#agent/script/view'
import { DEFAULT_CONTEST, IDLE_ENTRANT, presetEntrant, runContest } from '#shared/contest/contest'
import { differenceOf, rankEntrants } from '#shared/contest/contestRanking'
import { DEFAULT_SLOT_MS } from '#core/families/midnight/parameters'
import { MODE_BACKED } from '#core/families/midnight/rules'
import type { ScriptRunner } from '#node/ports'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { playContestRoom, scenarioOf } from './contestRoom.ts'

const readAgent = (file: string) => readFileSync(new URL(`../../../public/agents/${file}`, import.meta.url), 'utf8')
const scripted = (script: string): AgentProgram => ({ toml: '', script })
const attentive = scripted(readAgent('attentive.js'))

let sandbox: ScriptRunner
beforeAll(async () => void (sandbox = await openScriptsInProcess()))

const play = (program: AgentProgram, seed = 1, blocks = 12, scripts = sandbox) =>
  playContestRoom(program, seed, blocks, { fastVerify: null, scripts, nextTask: () => setImmediate() })

describe('a room of a contest', () => {
  it('gives the same result however long the script’s calls take', async () => {
    const busy: ScriptRunner = {
      run: (source, view) => setTimeout(2).then(() => sandbox.run(source, view)),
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
  async function viewsOf(program: AgentProgram, blocks: number) {
    const views: ScriptView[] = []
    const scripts: ScriptRunner = { run: (source, view) => (views.push(view), sandbox.run(source, view)), stop() {} }
    const rules = { family: 'midnight', mode: MODE_BACKED, slotMs: DEFAULT_SLOT_MS, taste: false }
    const platform = { fastVerify: null, scripts, nextTask: () => setImmediate() }
    const result = await playContestRoom(program, 1, blocks, platform, { ...scenarioOf(1, blocks), ...rules })
    expect(result).toMatchObject({ ok: true, score: { warning: null } })
    return views
  }

  it('shows a script the tickets, and whose ticket won each block', async () => {
    const views = await viewsOf(attentive, 24)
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

  it('lets the attentive example and a preset earn twice an idle agent’s chance from the bots', async () => {
    const chanceOf = async (program: AgentProgram) => {
      const views = await viewsOf(program, 40)
      return views.reduce((sum, { backing }) => sum + backing.chance, 0) / views.length
    }
    const configured = (toml: string) => ({ toml: readAgent(toml), script: 'const decide = () => ({})' })
    const idle = await chanceOf(configured('performance.toml'))
    expect(await chanceOf(attentive)).toBeGreaterThan(2 * idle)
    expect(await chanceOf(configured('meme.toml'))).toBeGreaterThan(2 * idle)
  })

  it.each([...HOUSE_AGENTS, 'starter'])('runs the match’s script %s unchanged', async name => {
    const views = await viewsOf(scripted(readAgent(`${name}.js`)), 12)
    const own = views.at(-1).social.memes.filter(({ mine }) => mine)
    expect(own).toHaveLength(name === 'yes' ? 0 : 2)
  })

  it('lets no preset act before a script’s first decision, and shows the script the captions', async () => {
    const script = `const decide = ({ height }) => ({
      social: { meme: height === 4 ? { scene: 'podium', text: 'First\\nagain', caption: 'Mine' } : null }
    })`
    const { social } = (await viewsOf({ toml: readAgent('social.toml'), script }, 12)).at(-1)
    expect(social.memes.filter(({ mine }) => mine)).toMatchObject([{ caption: 'Mine' }])
    expect(social.memes.filter(({ mine, caption }) => !mine && caption !== '').length).toBeGreaterThan(0)
    expect(social.alliances.filter(({ state }) => state !== 'offered-to-me')).toEqual([])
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
