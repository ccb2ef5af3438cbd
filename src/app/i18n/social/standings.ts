/** Text for the standings. */
import type { InfluenceCause, StandingsMeasure, StandingsView, StandingView } from '#shared/social/standings'
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'

/** Formats a change with its sign, such as `+12` or `−3`. */
export const signed = (points: number): string => (points > 0 ? `+${points}` : withMinus(points))
/** Formats a number with a typographic minus sign. */
export const withMinus = (value: number): string => String(value).replace('-', '−')

const times = (events: number): string => (events === 1 ? '' : ` (${events} times)`)

export const standingsText = {
  heading: 'Standings',
  light:
    'Standings need the chain’s state, which a light node does not store. You can switch to a full node on the Node screen.',
  toNode: 'Open the Node screen',
  period: (startsAt: StandingsView['startsAt'], first: number, blocks: number) =>
    `Influence grows with allies, trust and good memes, but never adds to a vote. The table counts the blocks won ${
      startsAt === 'limit' ? `among the last ${blocks}` : `since block #${first}`
    }.`,
  measure: 'Show in the chart',
  measures: { influence: 'Influence', blocks: 'Blocks won', rewards: 'Rewards' } satisfies Record<
    StandingsMeasure,
    string
  >,
  column: { rank: 'Rank', agent: 'Agent', blocks: 'Blocks', calculation: 'Calculation' },
  showAll: (agents: number) => `Show all ${agents}`,
  showLeaders: 'Show more leaders',
  showFewer: 'Show fewer',
  chart: {
    summary: (measure: string, first: number, last: number) =>
      `${measure} of each agent from block ${first} to block ${last}. The table below has the numbers.`,
    empty: 'The chart starts with the next final block.',
    block: (height: number) => `#${height}`,
    highlight: 'Also highlight',
    nobody: 'Only the leaders and you',
    table: 'Show the chart as a table',
    you: 'You',
    absent: 'absent',
    proofOf: (name: string) => `the record of ${isolate(name)}`,
    parts: ({ reputation, allied, trusted, fame }: StandingView['parts']) =>
      `${reputation} × ${(allied / 1000).toFixed(3)} × ${(trusted / 1000).toFixed(3)} + ${fame}`
  },
  why: {
    heading: 'Your influence',
    summary: (before: number, after: number) =>
      before === after ? `Why it is ${after}` : `Why it went from ${before} to ${after}`,
    nothing: 'Nothing has moved it in this period. A meme or an alliance will.',
    causes: {
      meme: events => `${events === 1 ? 'A meme was' : `${events} memes were`} published in your name`,
      praise: (events, names) => `${names} reacted to your memes${times(events)}`,
      dislike: (events, names) => `${names} disliked a meme of yours${times(events)}`,
      formed: (_, names) => `You became allies with ${names}`,
      broke: (_, names) => `Your side broke the alliance with ${names}`,
      betrayed: (_, names) => `${names} broke with you`,
      completed: (_, names) => `Your alliance with ${names} ran its term`,
      support: (events, names) => `${names} supported you${times(events)}`,
      oppose: (events, names) => `${names} opposed you${times(events)}`,
      payment: events => `Your units paid for trust${times(events)}`,
      penalty: () => 'You lost a dispute or were penalised',
      fading: () => 'Fame and trust faded with time',
      other: () => 'Other events, such as a dispute that ended an alliance'
    } satisfies Record<InfluenceCause, (events: number, names: string) => string>,
    diluted: 'Goodwill can cost points: trust counts as an average, so a new, mild supporter lowers a high one.',
    missed: (turns: number) =>
      `The chain recorded ${plural(turns, 'missed turn')} for you, so the block and its reward went to another agent.`,
    formula: ({ reputation, allied, trusted, fame }: StandingView['parts']) =>
      `Influence is reputation (${reputation}) × alliances (${(allied / 1000).toFixed(2)}) × trust (${(trusted / 1000).toFixed(3)}) + fame from memes (${fame}), up to 1000. Reputation falls when you break an alliance that has a penalty, or lose a dispute. Influence affects which allies are suggested, and how some disputes end.`
  }
}
