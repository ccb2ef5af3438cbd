/**
 * `npm run presets [-- --write]` plays the contest of `quorumble try --family chaos` with the presets, the attentive
 * example and an agent that does nothing. The results are deterministic. `--write` saves them to
 * docs/reference/presets.md, and `--seeds` shortens the contest.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { PRESETS } from '#agent/config/presets'
import { DEFAULT_CONTEST, IDLE_ENTRANT, presetEntrant, runContest } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import { differenceOf, formatEstimate, rankEntrants } from '#shared/contest/contestRanking'
import type { Measure, Standing } from '#shared/contest/contestRanking'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { playContestRoom } from '#sim/workloads/contestRoom'
import { parseFlags } from '#scripts/build/parseFlags'

const { values } = parseFlags({
  options: {
    write: { type: 'boolean', default: false },
    seeds: { type: 'string', default: '50' }
  }
})
if (!/^[1-9]\d*$/.test(values.seeds)) {
  console.error(`--seeds is "${values.seeds}". Give a whole number, such as 8.`)
  process.exit(2)
}

const readAgent = (file: string): string => readFileSync(new URL(`../public/agents/${file}`, import.meta.url), 'utf8')
const attentive: Entrant = { kind: 'file', name: 'attentive', program: { toml: '', script: readAgent('attentive.js') } }
const settings = { ...DEFAULT_CONTEST, seeds: Number(values.seeds) }
const platform = {
  fastVerify: createNodeFastVerifier(),
  scripts: await openScriptsInProcess(),
  nextTask: () => setImmediate()
}

async function presetsPage(): Promise<string> {
  console.error(`Playing ${settings.seeds} rooms with each of ${PRESETS.length + 2} agents.`)
  const results = await runContest(
    [attentive, ...PRESETS.map(name => presetEntrant(name, readAgent(`${name}.toml`))), IDLE_ENTRANT],
    settings,
    (program, seed, blocks) => playContestRoom(program, seed, blocks, platform)
  )
  for (const { entrant, problem } of results)
    if (problem !== null) throw new Error(`${entrant.name} failed. ${describeProblem(entrant, problem)}`)

  const standings = rankEntrants(results)
  const idle = standings.find(({ entrant }) => entrant === IDLE_ENTRANT)!

  function leadOverIdle(standing: Standing, measure: Measure): string {
    if (standing === idle) return '–'
    const lead = differenceOf(standing, idle, measure)
    return `${lead.mean > 0 ? '+' : ''}${formatEstimate(lead, measure)}${lead.isClear ? '' : ' (noise)'}`
  }

  const rows = standings.map(standing => [
    standing.entrant.name,
    formatEstimate(standing.blocksWon, 'blocksWon'),
    leadOverIdle(standing, 'blocksWon'),
    formatEstimate(standing.influence, 'influence'),
    leadOverIdle(standing, 'influence'),
    standing.turnsLost.mean.toFixed(1),
    standing.memes.mean.toFixed(1)
  ])

  return `# The agent presets compared

The four [presets](../guides/using.md#agents), \`attentive.js\` and an idle agent played the same ${settings.seeds}
[chaos rooms](../guides/match.md#the-chaos-familys-contest) against three bots. A room runs for ${settings.blocks} blocks, so an equal
share is ${settings.blocks / 4}. An agent loses a turn if all three bots prefer the next proposer's block.

| Agent | Blocks won | Lead over idle | Influence | Lead over idle | Turns lost | Memes |
|---|---|---|---|---|---|---|
${rows.map(cells => `| ${cells.join(' | ')} |`).join('\n')}

Figures are means per room, with 95 % confidence intervals. A lead is measured seed by seed, and is noise if its
interval includes zero. Influence, from 0 to 1000, is read after the last block. \`npm run presets -- --write\` generates this page.
`
}

const PAGE = new URL('../docs/reference/presets.md', import.meta.url)
const text = await presetsPage()
console.log(text)
if (values.write) writeFileSync(PAGE, text)
