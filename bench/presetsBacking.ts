/** The part of docs/reference/PRESETS.md about rooms with backing. */
import { IDLE_ENTRANT, presetEntrant, runContest, runTournament } from '#shared/contest/contest'
import type { ContestSettings, Entrant, EntrantResults } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import { playContestRoom, playSharedRoom } from '#sim/workloads/contestRoom'
import type { ContestPlatform } from '#sim/workloads/contestRoom'

export const BACKING_HEADING = '## With backing'

/** Long enough for first moves to be answered or withdrawn several times. */
const BLOCKS = 60

/** Keeps the memes of the script before it, and drops everything that would lend its ticket. */
const ONLY_TAKE = `
const campaigner = decide
decide = view => ({ produce: true, social: { meme: campaigner(view).social?.meme ?? null } })`

interface Room {
  readonly title: string
  /** The strategies that share the room, or null if each plays the bots alone. */
  readonly field: readonly string[] | null
  readonly seeds: number
}

const STRATEGIES = ['attentive', 'meme', 'social', 'basic', 'taker', 'idle']
const copies = (count: number): string[] => Array.from({ length: count }, () => STRATEGIES).flat()
const ROOMS: readonly Room[] = [
  { title: '4, with the three bots', field: null, seeds: 6 },
  { title: '4, two of whom lend', field: ['attentive', 'social', 'taker', 'idle'], seeds: 6 },
  { title: '4, three of whom lend', field: ['attentive', 'meme', 'social', 'idle'], seeds: 6 },
  { title: '12', field: copies(2), seeds: 4 },
  { title: '30', field: copies(5), seeds: 2 }
]

function entrantOf(name: string, readAgent: (file: string) => string): Entrant {
  if (name === 'idle') return IDLE_ENTRANT
  if (name !== 'attentive' && name !== 'taker') return presetEntrant(name, readAgent(`${name}.toml`))
  const script = readAgent('attentive.js') + (name === 'taker' ? ONLY_TAKE : '')
  return { kind: 'file', name, program: { toml: '', script } }
}

/** Returns each strategy's mean expected share of the blocks. */
function sharesOf(results: readonly EntrantResults[]): Map<string, number> {
  const blocksByName = new Map<string, number[]>()
  for (const { entrant, scores, problem } of results) {
    if (problem !== null) throw new Error(`${entrant.name} failed. ${describeProblem(entrant, problem)}`)
    const blocks = scores.map(({ expectedBlocks }) => expectedBlocks!)
    blocksByName.set(entrant.name, [...(blocksByName.get(entrant.name) ?? []), ...blocks])
  }
  const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length
  return new Map([...blocksByName].map(([name, blocks]) => [name, meanOf(blocks) / BLOCKS]))
}

async function measure(room: Room, readAgent: (file: string) => string, platform: ContestPlatform) {
  console.error(`Playing ${room.seeds} rooms of ${room.title}.`)
  const settings: ContestSettings = { firstSeed: 1, seeds: room.seeds, blocks: BLOCKS }
  const entrants = (room.field ?? STRATEGIES).map(name => entrantOf(name, readAgent))
  const results =
    room.field === null
      ? await runContest(entrants, settings, (...game) => playContestRoom(...game, platform, true))
      : await runTournament(entrants, settings, (...game) => playSharedRoom(...game, platform))
  const shares = sharesOf(results)
  const timesIdle = (name: string): number => shares.get(name)! / shares.get('idle')!
  const cells = STRATEGIES.map(name =>
    shares.has(name) ? `${(100 * shares.get(name)!).toFixed(1)} % (${timesIdle(name).toFixed(2)})` : '–'
  )
  console.error(cells.join(' | '))
  const [best] = [...shares.keys()].sort((a, b) => timesIdle(b) - timesIdle(a))
  const lenders = [...shares.keys()].filter(name => name !== 'taker' && name !== 'idle')
  return {
    ...room,
    row: `| ${[room.title, room.seeds, ...cells].join(' | ')} |`,
    best: best!,
    isTwiceIdle: lenders.some(name => timesIdle(name) >= 2),
    beatenByTaker: shares.has('taker') ? lenders.filter(name => timesIdle(name) < timesIdle('taker')) : ['–']
  }
}

export async function backingSection(readAgent: (file: string) => string, platform: ContestPlatform): Promise<string> {
  const rooms = []
  for (const room of ROOMS) rooms.push(await measure(room, readAgent, platform))
  const verdicts = rooms.map(({ title, best, isTwiceIdle, beatenByTaker }) =>
    [title, isTwiceIdle ? 'yes' : 'no', best, beatenByTaker.join(', ') || 'none'].join(' | ')
  )
  const winners = new Set(rooms.map(({ best }) => best))
  return `${BACKING_HEADING}

In a room with [backing](AGENTS.md#rooms-with-backing), memes and allies earn tickets. The *taker* publishes the attentive
example's memes, but never reacts or allies, so it lends nothing. In the first row, each agent plays the bots on its own. In
the others the agents share a room, as with \`quorumble try --together\`; rooms of 12 and 30 have equally many of each.

| Room | Seeds | ${STRATEGIES.join(' | ')} |
|---|---|${STRATEGIES.map(() => '---|').join('')}
${rooms.map(({ row }) => row).join('\n')}

A figure is one agent's expected share of the first ${BLOCKS} blocks, and in brackets its multiple of the idle agent's. It is the
agent's chance in each draw, averaged over the blocks and corrected for turns that it lost or took over. That removes the luck
of the draw, but not that of personalities and partners, so with so few seeds a small difference may be chance.

| Room | A lending agent gets twice the idle share | Highest share | Lending agents behind the taker |
|---|---|---|---|
${verdicts.map(cells => `| ${cells} |`).join('\n')}

${winners.size === 1 ? `The ${rooms[0]!.best} agent has the highest share in every room.` : 'No strategy has the highest share in every room.'} An agent gets twice the idle share once it holds one
whole lent ticket. Each agent has only one to lend, so agents that only trade among themselves cannot all exceed that.

\`npm run presets -- --only backing\` measures this section.
`
}
