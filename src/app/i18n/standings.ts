/** Text for the standings and the goals. */
import type {
  CriticView,
  GoalName,
  InfluenceCause,
  StandingsMeasure,
  StandingsView,
  StandingView
} from '../../bridge/standings'
import { isolate } from '../../core/text/direction'
import { plural } from './en'

/** Formats a change with its sign, such as `+12` or `−3`. */
export const signed = (points: number): string => (points > 0 ? `+${points}` : withMinus(points))
/** Formats a number with a typographic minus sign. */
export const withMinus = (value: number): string => String(value).replace('-', '−')

const times = (events: number): string => (events === 1 ? '' : ` (${events} times)`)

export const standingsText = {
  heading: 'Standings',
  light:
    'Standings and goals need the chain’s state, which a light node does not store. You can switch to a full node on the Node screen.',
  toNode: 'Open the Node screen',
  rank: (rank: number, agents: number, isShared: boolean, influence: number) =>
    `${isShared ? 'Joint rank' : 'Rank'} ${rank} of ${agents}, influence ${influence}`,
  rewards: (thousandths: number) => (thousandths / 1000).toFixed(1),
  period: (startsAt: StandingsView['startsAt'], first: number, blocks: number) =>
    ({
      limit: `Ranked by influence. Blocks and rewards count for the last ${blocks} blocks.`,
      joining: `Ranked by influence. Blocks and rewards count since you joined, from block #${first}.`,
      memory: `Ranked by influence. Blocks and rewards count from block #${first}, where this node’s history starts.`
    })[startsAt],
  measure: 'Show in the chart',
  measures: { influence: 'Influence', blocks: 'Blocks won', rewards: 'Rewards' } satisfies Record<
    StandingsMeasure,
    string
  >,
  column: { rank: 'Rank', agent: 'Agent', blocks: 'Blocks', calculation: 'Calculation' },
  showAll: (agents: number) => `Show all ${agents}`,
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
    heading: (before: number, after: number) =>
      before === after ? `Why your influence is ${after}` : `Why your influence went from ${before} to ${after}`,
    nothing: 'Nothing has moved it in this period. A meme or an alliance will.',
    causes: {
      meme: events => `You published ${events === 1 ? 'a meme' : `${events} memes`}`,
      praise: (events, names) => `${names} reacted to your memes${times(events)}`,
      dislike: (events, names) => `${names} disliked a meme of yours${times(events)}`,
      formed: (_, names) => `You became allies with ${names}`,
      broke: (_, names) => `You broke with ${names}`,
      betrayed: (_, names) => `${names} broke with you`,
      completed: (_, names) => `Your alliance with ${names} ran its term`,
      support: (events, names) => `${names} supported you${times(events)}`,
      oppose: (events, names) => `${names} opposed you${times(events)}`,
      payment: events => `You paid for trust${times(events)}`,
      penalty: () => 'You lost a dispute or were penalised',
      fading: () => 'Fame and trust faded with time',
      other: () => 'Other events, such as a dispute that ended an alliance'
    } satisfies Record<InfluenceCause, (events: number, names: string) => string>,
    diluted: 'Goodwill can cost points: trust counts as an average, so a new, mild supporter lowers a high one.',
    missed: (turns: number) =>
      `The chain recorded ${plural(turns, 'missed turn')} for you, so the block and its reward went to another agent.`,
    formula: ({ reputation, allied, trusted, fame }: StandingView['parts']) =>
      `Influence is reputation (${reputation}) × alliances (${(allied / 1000).toFixed(2)}) × trust (${(trusted / 1000).toFixed(3)}) + fame from memes (${fame}), up to 1000. It affects which allies are suggested and how some disputes end, but never the weight of a vote.`
  }
}

interface GoalText {
  title: string
  how: string
  lesson: string
}

export const goalText = {
  heading: 'Goals',
  progress: (done: number, all: number) => `${done} of ${all} reached`,
  count: (done: number, all: number) => `${done} of ${all} goals`,
  label: 'Your rank and next goal',
  next: (title: string) => `Next goal: ${title}`,
  reached: (title: string) => `Goal reached: ${title}.`,
  isReached: 'reached',
  allReached: 'You have reached every goal. Can your agent hold the lead without you?',
  toAllies: 'Find an ally',
  toStudio: 'Make a meme',
  toRing: 'Go to the ring',
  toAgent: 'Set up your agent',
  needsChaos: 'This needs a chaos room, because validators here do not judge blocks.',
  goals: {
    ally: {
      title: 'Form an alliance',
      how: 'Propose one, or accept an offer. A bot answers within a few blocks.',
      lesson: 'An alliance raises trust on both sides and adds to your influence. It never adds a vote.'
    },
    loved: {
      title: 'Get a meme loved',
      how: 'Each personality has a favourite tag and format. The studio predicts the reactions before you publish.',
      lesson: 'A meme brings fame, which halves every 32 blocks. Love also brings trust, which lasts much longer.'
    },
    critic: {
      title: 'Win over your harshest critic',
      how: 'Once the validators have judged a block of yours, the one that likes it least is named here.',
      lesson:
        'Each validator weighs a block in its own way, and publishes its reasons. Read them, and you can change its mind.'
    },
    memeBlock: {
      title: 'Win a block with a meme’s help',
      how: 'Choose “Attach to my next block” in the studio. The meme must win over a validator that would otherwise hold back its vote.',
      lesson: 'A validator that dislikes a block can only delay its vote. A meme buys you time, but never validity.'
    },
    lead: {
      title: 'Lead the standings',
      how: 'Have the most influence in a room of three or more. Ally with everyone, love their memes, and let the Meme preset publish for you, because fame fades fast.',
      lesson:
        'Influence multiplies reputation, alliances and trust, and adds fame. Even the leader’s vote weighs no more than before.'
    }
  } satisfies Record<GoalName, GoalText>,
  critic: {
    title: (name: string) => `Win over ${isolate(name)}`,
    score: (name: string, { height, score, target, latest }: CriticView) =>
      `${isolate(name)} gave your block #${height} the lowest score, ${signed(score)}${latest === score ? '' : `, and your latest ${signed(latest)}`}. Raise it to ${signed(target)}, luck aside.`,
    wants: {
      meme: 'It wants a good meme: attach one to your next block.',
      trust: 'It wants to trust you: become its ally, and publish memes that it loves.',
      fees: 'It wants fees: choose it on the ring and pay it for its trust, then offer it an alliance.',
      drama: 'It wants drama, but an alliance and a good meme attached to your block can make up for that.',
      reliability: 'It wants a reliable proposer: use every turn, and attach a good meme to your block.'
    } satisfies Record<CriticView['wants'], string>
  },
  leading: (blocks: number, needed: number) =>
    blocks === 0 ? `Stay ahead for ${needed} blocks.` : `You have led for ${blocks} of ${needed} blocks.`
}
