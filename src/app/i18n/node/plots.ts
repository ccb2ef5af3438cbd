/** Text for an agent's plots, the files that it stores for proof of space. */
import type { PlotView, SpaceView } from '#shared/space'
import { duration, percent } from '../format.ts'
import { listed, plural } from '../en.ts'

/** Bytes per mebibyte. Plot sizes are powers of two, so they are shown in binary units. */
const MIB = 1024 * 1024
const size = (bytes: number): string => `${Math.round(bytes / MIB)} MiB`

export const spaceText = {
  heading: 'Disk space',
  summary: ({ counts, votes, plots }: SpaceView): string =>
    counts || votes
      ? `${plots.length === 0 ? 'You have created no plot' : `${plural(plots.length, 'plot')} on this device`}; more space earns more`
      : 'Not used by the present rules',
  /** Explains what disk space is used for in the current room. */
  lead: ({ counts, votes, share, expectedWaitMs }: SpaceView): string => {
    if (!counts && votes)
      return `In this room, a node’s voting weight depends on how much disk space it has recently proved that it has. You have proved ${percent(1000 * (share ?? 0))} of the room’s total.`
    if (!counts)
      return 'Disk space has no effect in this room. A plot (a file that reserves disk space) will help you win blocks if the room switches to the Spacetime rules, which choose proposers by disk space.'
    if (share === null || expectedWaitMs === null)
      return 'In this room, nodes that reserve more disk space win more blocks.'
    return `You have ${percent(1000 * share)} of the room’s disk space, so you can expect to win a block about every ${duration(expectedWaitMs)}.`
  },
  pool: ({ others, shared, part }: NonNullable<SpaceView['pool']>): string =>
    `You are in a mining pool with ${listed(others, 0)}. When any of you wins a block, ${shared === 1 ? 'the reward' : `${percent(1000 * shared)} of the reward`} is divided according to the disk space that each of you has recently proved. Your share is currently ${percent(1000 * part)}.`,
  /**
   * Explains the room's per-agent limit on space, or returns null if all of the agent's space
   * counts.
   */
  over: ({ countedBytes, votes, plots }: SpaceView): string | null => {
    const totalBytes = plots.reduce((sum, { leaves }) => sum + 32 * leaves, 0)
    if (countedBytes === null || totalBytes <= countedBytes) return null
    return `When choosing proposers, this room counts at most ${size(countedBytes)} of disk space per agent, starting with the largest plot files${votes ? '. All of your space counts towards your voting weight' : ''}.`
  },
  small:
    'Your agent automatically creates a small plot, a file that reserves disk space. A larger plot takes a while to create, but wins more blocks.',
  memory:
    'This browser does not store files for this site, so your plots (files that reserve disk space) are lost when you close this tab.',
  choose: 'Size of a new plot',
  size,
  threads: 'Create using',
  ofCores: (count: number, cores: number) => `${count} of ${plural(cores, 'processor')}`,
  make: 'Create a plot',
  failed: (message: string) => `Nothing was changed. ${message}`,
  list: 'Your plots',
  name: ({ leaves }: PlotView) => (leaves === 0 ? 'Not a valid plot file' : size(32 * leaves)),
  /** @param next The height of the block that is currently being decided. */
  state: (
    { state, made, parts, leftMs, onCard, registeredAt, countsFrom, problem }: PlotView,
    next: number
  ): string => {
    if (problem !== null) return problem
    if (state === 'making')
      return leftMs === null
        ? 'starting…'
        : `${Math.floor((100 * made) / parts)} %, ${duration(leftMs)} left${onCard ? ', using the graphics card' : ''}`
    if (state === 'waiting') return made === 0 ? 'not started' : `stopped at ${Math.floor((100 * made) / parts)} %`
    if (state === 'checking') return 'verifying…'
    if (registeredAt === null) return 'complete; will be registered in an upcoming block'
    if (countsFrom === null) return 'complete and registered'
    return countsFrom > next ? `complete; counts from block #${countsFrom}` : 'active'
  },
  missing: (leaves: number) =>
    `You registered a plot file of ${size(32 * leaves)} that is missing from this device, so it cannot win blocks here. Create a plot of the same size to restore it.`,
  worth: (answerMs: number, computeMs: number) =>
    `Proving your disk space from the stored plot file takes ${answerMs < 1000 ? `${Math.max(1, Math.round(answerMs))} ms` : duration(answerMs)}. Recomputing the data instead would take ${duration(computeMs)}, which is ${Math.round(computeMs / Math.max(1, answerMs))} times as long.`,
  card: (times: number) => {
    if (times === 0)
      return 'The graphics card is not used to search your plot files, because its results differ from the processor’s.'
    return times > 1
      ? `The graphics card searches plots ${times.toFixed(1)} times as fast as the processor, and is used for plots of 256 MiB or more.`
      : 'The graphics card is not used to search your plot files, because it is slower than the processor.'
  },
  repaired: (parts: number) => `Repaired ${plural(parts, 'damaged part')} of the plot file.`,
  pause: 'Stop',
  resume: 'Resume',
  check: 'Verify',
  remove: 'Remove',
  removeSure: 'Remove permanently',
  keep: 'Keep it',
  best: (best: SpaceView['best']) =>
    `Your best proof of disk space in the last ${plural(best.length, 'block')} was this rare: only 1 in ${Math.max(...best.map(({ oneIn }) => oneIn)).toLocaleString('en')} stored values would score as well.`,
  counts: ({ challenges, answers, late }: SpaceView) =>
    `Since it started, your node has received ${plural(challenges, 'challenge')} to prove its disk space and sent ${plural(answers, 'answer')}${late === 0 ? '' : `, and was too late ${plural(late, 'time')}`}.`
}
