/** What skill and friends are worth on level 1. */
import { HOUSE_AGENTS } from '#agent/config/presets'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { estimate } from '#shared/contest/contestRanking'
import { formatRatio } from '../report.ts'
import type { Row } from '../report.ts'
import { copies, formatMean, scoresOf, sourceOf } from './games.ts'
import type { Play } from './games.ts'

const mixed = (each: number): Entrant[] => HOUSE_AGENTS.flatMap(name => copies(each, name))

/** Wraps a house agent. `change` is code that edits `social`, and sees `view`, `lord` and `friends`. */
const scheming = (
  base: string,
  change: string
): string => `${sourceOf(base).replace('export function decide', 'function base')}
function decide(view) {
  const decision = base(view), { social } = decision
  const lord = view.match.entries.find(({ name }) => name === 'lord')
  const friends = view.match.entries.filter(({ name }) => name === 'friend')
  ${change}
  return decision
}`

const ACCEPT = `social.answers = view.social.alliances.slice(0, 4).map(({ id }) => ({ alliance: id, accept: true }))`
const OFFER = 'social.offer = lord.key'

/** Four friends feed a copier, their lord. In every scheme, all four also offer it an alliance. */
const SCHEMES: Record<string, { lord: string; friend: string }> = {
  'only ally': { lord: ACCEPT, friend: scheming('copier', OFFER) },
  'leave the map to it': { lord: ACCEPT, friend: scheming('copier', `${OFFER}; social.meme = null`) },
  'fence it in': {
    lord: `${ACCEPT}; const hit = view.match.listeners[0]?.love.square; if (hit) social.meme.square = hit`,
    friend: scheming(
      'copier',
      `${OFFER}; const hit = view.match.listeners[0]?.love.square, i = friends.findIndex(({ key }) => key === view.me.key)
      if (hit) social.meme.square = [hit[0] + [9, -9, 0, 0][i], hit[1] + [0, 0, 9, -9][i]]`
    )
  },
  'hunt the trackers’ crowds': { lord: ACCEPT, friend: scheming('tracker', OFFER) }
}

export async function levelOne(play: Play): Promise<Row[]> {
  const rows: Row[] = []

  /** Adds a row for each name, with the mean score of its copies. */
  async function measure(title: string, field: Entrant[], seeds: number, names: readonly string[], base: string) {
    const results = await play(field, 1, seeds)
    const meanOf = (name: string): number => estimate(scoresOf(results, name)).mean
    for (const name of names)
      rows.push({
        what: `${title}, ${results.seeds.length} seeds: ${name}`,
        absolute: formatMean(scoresOf(results, name)),
        ratio: `${formatRatio(meanOf(name) / meanOf(base))} the ${base}’s`
      })
  }

  await measure('6 entries', [...mixed(1), IDLE_ENTRANT], 100, HOUSE_AGENTS, 'copier')
  await measure('30 entries', mixed(6), 12, HOUSE_AGENTS, 'copier')
  await measure('100 entries', mixed(20), 6, HOUSE_AGENTS, 'copier')
  const herd = [...copies(27, 'forecaster'), ...copies(2, 'tracker'), ...copies(1, 'copier')]
  await measure('27 forecasters in 30', herd, 10, ['copier', 'tracker', 'forecaster'], 'copier')
  for (const [name, { lord, friend }] of Object.entries(SCHEMES)) {
    const friends = [...copies(1, 'lord', scheming('copier', lord)), ...copies(4, 'friend', friend)]
    await measure(`friends ${name}, in 6`, [...friends, ...copies(1, 'tracker')], 20, ['lord', 'tracker'], 'lord')
    await measure(`friends ${name}, in 20`, [...friends, ...mixed(3)], 8, ['lord', 'tracker'], 'lord')
  }
  return rows
}
