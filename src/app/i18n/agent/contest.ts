/** Text for trying an agent against the presets in chaos rooms, on the Agent screen. */
import type { Entrant } from '#shared/contest/contest'
import type { Difference } from '#shared/contest/contestRanking'
import { agentText } from './agent.ts'
import { plural } from '../en.ts'

const presetTitle = (name: string): string | undefined =>
  Object.entries(agentText.preset).find(([key]) => key === name)?.[1][0]

function nameOf({ kind, name }: Entrant): string {
  const title = presetTitle(name)
  if (kind === 'own') return title === undefined ? 'Your agent' : `${title} (yours)`
  return kind === 'preset' ? `${title} preset` : kind === 'idle' ? 'Idle agent' : name
}

const blocksLead = ({ mean, isClear }: Difference): string =>
  isClear
    ? `wins ${Math.abs(mean).toFixed(1)} ${mean > 0 ? 'more' : 'fewer'} blocks per room`
    : 'wins about as many blocks'

const influenceLead = ({ mean, isClear }: Difference): string =>
  isClear ? `${Math.round(Math.abs(mean))} ${mean > 0 ? 'more' : 'less'} influence` : 'about as much influence'

export const contestText = {
  heading: 'Try it against the presets',
  lead: (blocks: number) =>
    `Your draft and each preset compete with three critical bots in simulated rooms of ${blocks} blocks, where an equal share is ${blocks / 4}. Nothing reaches your room.`,
  start: 'Try my agent',
  stop: 'Stop',
  resume: 'Continue',
  seedsLabel: 'Number of rooms',
  rooms: (n: number) => plural(n, 'room'),
  invalid: 'Fix the problems in your draft first.',
  progress: 'Rooms played',
  running: (played: number, all: number) =>
    played === 0 ? 'Playing the first room.' : `Results from ${played} of ${all} rooms so far.`,
  continues: 'It continues if you open another screen.',
  earlier: 'Your other agent',
  stopped: (played: number, all: number) => `Stopped after ${played} of ${all} rooms.`,
  finished: 'The ranking is ready.',
  failed: (reason: string) => `The simulator failed (${reason}). Try again, and reload the page if it fails again.`,
  outdated: 'You have changed your draft since these results.',
  nameOf,
  notRanked: 'is not ranked.',
  hadError: 'is ranked, but had an error.',
  goTo: (part: 'toml' | 'script', line: number | null) =>
    line === null ? `Open the ${part === 'toml' ? 'configuration' : 'script'}` : `Go to line ${line}`,
  place: (rank: number, all: number) => `Your agent is number ${rank} of ${all}`,
  /** @param rival an entrant, or the agent that the user runs in the room or ran before it */
  versus: (rival: Entrant | 'current' | 'previous', blocks: Difference, influence: Difference) =>
    `Compared with ${typeof rival === 'string' ? `your ${rival} agent` : `the ${rival.kind === 'idle' ? 'idle agent, which only proposes and votes' : nameOf(rival)}`}, it ${blocksLead(blocks)} and has ${influenceLead(influence)}.`,
  ranking: 'Ranking',
  agent: 'Agent',
  measure: { blocksWon: 'Blocks won', influence: 'Influence' },
  close: 'close to the next',
  legend:
    'Each dot is one room. The line is the mean, and the band its 95 % confidence interval. Blocks decide the order, then influence. “Close” means that the lead is within the noise.',
  tooFew: (needed: number) => `With fewer than ${needed} rooms, any difference may be chance.`,
  replay: 'This command gives the same results:',
  replayDraft: 'After you export your agent, this command gives the same results:',
  command: 'command',
  workshop: 'For a workshop',
  rankFiles: 'Rank agent files…',
  download: 'Download as CSV',
  filesNote: (agents: number, kilobytes: number) =>
    `Choose the files of up to ${agents} agents, at most ${kilobytes} kB each. A .toml and a .js file with the same name are one agent.`,
  tooMany: (found: number, limit: number) => `These are ${found} agents, and the limit is ${limit}. Choose fewer files.`
}
