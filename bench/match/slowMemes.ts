/** What skill is worth on level 2. */
import { IDLE_ENTRANT } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { houseAgentsOf } from '#shared/match/houseAgents'
import type { MatchResults } from '#shared/match/match'
import type { Row } from '../report.ts'
import { copies, differences, formatMean, scoresOf, sourceOf } from './games.ts'
import type { Play } from './games.ts'

const HOUSE = houseAgentsOf(2).map(({ name }) => name)

export const houseField = (each: number): Entrant[] => HOUSE.flatMap(name => copies(each, name))

/** Each house agent's lead over the one before, among 20 and in the field that a lone author meets. */
export async function ladder(play: Play): Promise<Row[]> {
  const author = copies(1, 'author', sourceOf('starter'))
  const rows: Row[] = []
  for (const field of [houseField(4), [...author, ...houseField(1), IDLE_ENTRANT]]) {
    const results = await play(field, 2, 200)
    for (const [index, name] of HOUSE.entries()) {
      const scores = scoresOf(results, name)
      const weaker = HOUSE[index - 1]
      rows.push({
        what: `${field.length} entries, ${scores.length} seeds: ${name}`,
        absolute: formatMean(scores),
        ratio: weaker ? `${formatMean(differences(scores, scoresOf(results, weaker)))} above the ${weaker}` : ''
      })
    }
  }
  return rows
}

/** Each idea, with the house agent that introduces it and the one that differs only in lacking it. */
const PLANNING = { title: 'planning a route', knowing: 'planner', lacking: 'stepper' }
const CHOOSING = { title: 'choosing allies', knowing: 'broker', lacking: 'planner' }

/** Plays the same seeds again after `count` entries have given up an idea, and reports what they lose. */
async function worthOf(idea: typeof PLANNING, count: number, before: MatchResults, play: Play): Promise<Row> {
  const { entrants, seeds } = before
  const first = entrants.findIndex(({ name }) => name === idea.knowing)
  const field = entrants.toSpliced(first, count, ...copies(count, 'changed', sourceOf(idea.lacking)))
  const knowing = scoresOf(before, idea.knowing, count)
  const lacking = scoresOf(await play(field, 2, seeds.length), 'changed')
  return {
    what: `${idea.title}, for ${count} of ${field.length} entries, ${seeds.length} seeds`,
    absolute: formatMean(knowing),
    ratio: `${formatMean(differences(knowing, lacking))} above the ${idea.lacking}`
  }
}

/** An idea is worth less to each of four entries than to one, because they compete for what it finds. */
export async function ideas(play: Play): Promise<Row[]> {
  const before = await play(houseField(4), 2, 200)
  const rows: Row[] = []
  for (const idea of [PLANNING, CHOOSING])
    for (const count of [1, 4]) rows.push(await worthOf(idea, count, before, play))
  return rows
}

/** The weaker house agents leave their allies for any suitor, and a class of strong students would not. */
export async function ideasAmongBrokers(play: Play): Promise<Row[]> {
  const before = await play([...copies(2, 'planner'), ...copies(18, 'broker')], 2, 60)
  const rows = [await worthOf(PLANNING, 2, before, play), await worthOf(CHOOSING, 2, before, play)]
  return rows.map(row => ({ ...row, what: `among brokers: ${row.what}` }))
}
