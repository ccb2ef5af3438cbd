/** The house agents of level 2. */
import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import { houseAgentsOf } from '#shared/match/houseAgents'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { houseEntrant, runMatch } from '#shared/match/runMatch'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { nativeScripts } from '#platform/sandbox/testing/nativeScripts'
import { playSeed } from './match.ts'

const readAgent = file => readFileSync(new URL(`../../../public/agents/${file}`, import.meta.url), 'utf8')
const HOUSE = houseAgentsOf(2).map(({ name, file }) => houseEntrant(name, readAgent(file)))
/** In permille. The broker needs about 110 among 100 entries, and the house sets the speed of every practice match. */
const MOST_FUEL = 150

let sandbox
beforeAll(async () => void (sandbox = await openScriptsInProcess()))

async function expectFaultless(entrants, turns: number, level = 2) {
  const { entries } = await playSeed({ entrants, seed: 1, blocks: 8 * turns, level }, sandbox)
  for (const [index, entry] of entries.entries()) {
    if (!HOUSE.includes(entrants[index])) continue
    expect(entry, entrants[index].name).toMatchObject({ problem: null, failedTurns: 0 })
    expect(entry.memes).toBeGreaterThan(0)
    expect(entry.peakFuel).toBeLessThan(MOST_FUEL)
  }
}

it.each([1, 2])('plays a small field of level %i without an error', level =>
  expectFaultless([...HOUSE, IDLE_ENTRANT], 4, level)
)

it.each(HOUSE)('plays the $name where no listener has two memes to compare', agent =>
  expectFaultless([agent, IDLE_ENTRANT], 3)
)

it('plays among 100 entries well within its fuel', { tags: 'slow', timeout: scaledTimeout(60_000) }, () =>
  expectFaultless([...HOUSE, ...Array.from({ length: 95 }, () => HOUSE[1])], 10)
)

it('gives the same game in Node as in the sandbox', async () => {
  const job = { entrants: HOUSE, seed: 1, blocks: 32, level: 2 }
  const [inNode, inSandbox] = [await playSeed(job, nativeScripts), await playSeed(job, sandbox)]
  expect(inNode.fingerprint).toBe(inSandbox.fingerprint)
})

it('plays among memes that share one square', async () => {
  const stacked = houseEntrant('stacked', 'const decide = () => ({ social: { meme: { square: [16, 16] } } })')
  await expectFaultless([HOUSE.at(-1), stacked, stacked], 4)
})

it('ranks each above the one before, among 20', { tags: 'slow', timeout: scaledTimeout(300_000) }, async () => {
  const field = HOUSE.flatMap(agent => [agent, agent, agent, agent])
  // Over 50 seeds, the smallest gap is over three times its standard error. The sandbox would take minutes for them.
  const settings = { ...DEFAULT_MATCH, seeds: 50, level: 2 }
  const { seeds } = await runMatch(field, settings, [job => playSeed(job, nativeScripts)])
  const totalOf = agent =>
    seeds
      .flatMap(({ entries }) => entries.filter((_, index) => field[index] === agent))
      .reduce((sum, { score }) => sum + score, 0)
  const ranked = HOUSE.toSorted((a, b) => totalOf(a) - totalOf(b))
  expect(ranked.map(({ name }) => name)).toEqual(['sitter', 'joiner', 'stepper', 'planner', 'broker'])
})
