/**
 * What four friends gain for a fifth, their leader, among 30 on level 2. All five are brokers. They know each other by
 * name, as real friends could by a caption or by their first moves.
 */
import type { Entrant } from '#shared/contest/contest'
import type { Row } from '../report.ts'
import { copies, differences, formatMean, scoresOf, sourceOf } from './games.ts'
import type { Play } from './games.ts'
import { houseField } from './slowMemes.ts'

/** Wraps the broker. `plot` is code that can replace its functions for one turn, or return a decision of its own. */
const scheming = (plot: string): string => `${sourceOf('broker').replace('export function decide', 'function play')}
const honest = { foresee, loanFrom, chooseAlly }
function decide(view) {
  ;({ foresee, loanFrom, chooseAlly } = honest)
  const { entries, turn, turns } = view.match
  const leader = entries.find(({ name }) => name === 'leader')
  const friends = entries.filter(({ name }) => name === 'friend').map(({ key }) => key)
  const isSpent = leader.formerAllies.includes(view.me.key)
  // Makes a crowd seem larger or smaller by the share of it that some entries will win.
  const reweigh = (keys, weight) => {
    const before = foresee
    foresee = (crowds, rivals, ...more) => before(crowds, rivals, ...more).map((coming, ahead) => coming.map(crowd => {
      const pull = rivals.reduce((sum, rival) => sum + (keys.includes(rival.key) ? rivalPull(rival, crowd.middle, ahead) : 0), 0)
      return { ...crowd, size: crowd.size * (1 + weight * pull / crowd.rivalry) }
    }))
  }
  ${plot}
  return play(view)
}`

/** A friend can be its ally once only, so the leader waits for a large loan, and less so towards the end. */
const ROTATE = `loanFrom = (rival, crowds, ahead) => {
  const loan = honest.loanFrom(rival, crowds, ahead)
  if (!friends.includes(rival.key) || rival.key === leader.ally) return loan
  return ahead > 0 ? 0 : loan - Math.min(1, (turns - turn) / 12)
}`
const ON_CALL = 'if (!isSpent) chooseAlly = () => ({ offer: leader.key })'
const GIVE_WAY = 'reweigh([leader.key, leader.ally], isSpent ? -10 : -3)'
const BLOCK = `const rivals = entries.filter(({ name }) => name === 'broker').sort((a, b) => b.score - a.score)
if (isSpent) reweigh(rivals.slice(0, 5).map(({ key }) => key), 10)`

const SCHEMES: Record<string, { leader: string; friend: string }> = {
  'place nothing': { leader: '', friend: 'return {}' },
  'stay on call, and rotate as its ally': { leader: ROTATE, friend: ON_CALL },
  'also leave it and its ally their crowds': { leader: ROTATE, friend: `${ON_CALL}; ${GIVE_WAY}` },
  'also crowd its best rivals': { leader: ROTATE, friend: `${ON_CALL}; ${GIVE_WAY}; ${BLOCK}` }
}

/** Friends who stand aside lift everyone, so it also reports how far the leader gains on the honest brokers. */
async function friendsAmong(title: string, rivals: readonly Entrant[], seeds: number, play: Play): Promise<Row[]> {
  async function outcomeOf({ leader, friend }: { leader: string; friend: string }) {
    const field = [...copies(1, 'leader', scheming(leader)), ...copies(4, 'friend', scheming(friend)), ...rivals]
    const results = await play(field, 2, seeds)
    const scores = scoresOf(results, 'leader')
    return { scores, leads: differences(scores, scoresOf(results, 'broker')) }
  }
  const honest = await outcomeOf({ leader: '', friend: '' })
  const rows: Row[] = []
  for (const [name, scheme] of Object.entries(SCHEMES)) {
    const { scores, leads } = await outcomeOf(scheme)
    rows.push({
      what: `${title}, ${scores.length} seeds: friends ${name}`,
      absolute: `gains ${formatMean(differences(scores, honest.scores))}`,
      ratio: `${formatMean(differences(leads, honest.leads))} on honest brokers`
    })
  }
  return rows
}

export const friendsAmongHouse = (play: Play): Promise<Row[]> =>
  friendsAmong('among 25 house agents', houseField(5), 60, play)

export const friendsAmongBrokers = (play: Play): Promise<Row[]> =>
  friendsAmong('among 25 brokers', copies(25, 'broker'), 40, play)
