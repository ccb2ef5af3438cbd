/** Text for an agent's plots, the files that it stores for proof of space. */
import type { PlotView, SpaceView } from '../../bridge/space'
import { duration, percent } from '../logic/format'
import { listed, plural } from './en'

/** Bytes per mebibyte. Plot sizes are powers of two, so they are shown in binary units. */
const MIB = 1024 * 1024
const size = (bytes: number): string => `${Math.round(bytes / MIB)} MiB`

export const spaceText = {
  heading: 'Space',
  /** Explains what disk space is used for in the current room. */
  lead: ({ counts, votes, share, expectedWaitMs }: SpaceView): string => {
    if (!counts && votes)
      return `In this room a vote weighs what its owner’s plots have shown lately. Yours have shown ${percent(1000 * (share ?? 0))} of all space.`
    if (!counts) return 'In this room space decides nothing. A plot that you make now counts as soon as the room changes to Spacetime.'
    if (share === null || expectedWaitMs === null) return 'In this room whoever keeps more space makes more blocks.'
    return `You keep ${percent(1000 * share)} of the room’s space: a block about every ${duration(expectedWaitMs)}.`
  },
  pool: ({ others, shared, part }: NonNullable<SpaceView['pool']>): string =>
    `You mine together with ${listed(others, 0)}: whoever of you makes a block, ${shared === 1 ? 'the reward' : `${percent(1000 * shared)} of the reward`} is shared by what each has shown lately. Your part is ${percent(1000 * part)} now.`,
  /**
   * Explains the room's per-agent limit on space, or returns null if all of the agent's space
   * counts.
   */
  over: ({ countedBytes, votes, plots }: SpaceView): string | null => {
    const kept = plots.reduce((sum, { leaves }) => sum + 32 * leaves, 0)
    if (countedBytes === null || kept <= countedBytes) return null
    return `For blocks this room counts ${size(countedBytes)} of one agent, the largest plots first${votes ? '; for votes all of it' : ''}.`
  },
  small: 'Your agent keeps a small plot by itself. A larger one takes a while to make, once, and then wins more often.',
  memory: 'This browser keeps no files for this site, so plots are gone with this tab.',
  choose: 'Size of a new plot',
  size,
  threads: 'Made on',
  ofCores: (count: number, cores: number) => `${count} of ${plural(cores, 'processor')}`,
  make: 'Make a plot',
  failed: (message: string) => `Nothing was changed. ${message}`,
  list: 'Your plots',
  name: ({ leaves }: PlotView) => (leaves === 0 ? 'A file that is no plot' : size(32 * leaves)),
  /** @param next The height of the block that is currently being decided. */
  state: ({ state, made, parts, leftMs, onCard, registeredAt, countsFrom, trouble }: PlotView, next: number): string => {
    if (trouble !== null) return trouble
    if (state === 'making')
      return leftMs === null ? 'begins…' : `${Math.floor((100 * made) / parts)} %, ${duration(leftMs)} left${onCard ? ', with the graphics card' : ''}`
    if (state === 'waiting') return made === 0 ? 'waits for its turn' : `stopped at ${Math.floor((100 * made) / parts)} %`
    if (state === 'checking') return 'is being read through…'
    if (registeredAt === null) return 'whole; the room hears of it with one of the next blocks'
    if (countsFrom === null) return 'whole, and known to the room'
    return countsFrom > next ? `whole; counts from block #${countsFrom} on` : 'at work'
  },
  missing: (leaves: number) =>
    `The room knows a plot of yours of ${size(32 * leaves)} that is not on this device, where it wins nothing. Make one of this size, and it is the same again.`,
  worth: (answerMs: number, computeMs: number) =>
    `An answer from the disk takes ${answerMs < 1000 ? `${Math.max(1, Math.round(answerMs))} ms` : duration(answerMs)}, computing its leaves instead ${duration(computeMs)}: ${Math.round(computeMs / Math.max(1, answerMs))} times as long.`,
  card: (times: number) => {
    if (times === 0) return 'The graphics card finds something else in plots than the processor, so it is not asked.'
    return times > 1
      ? `The graphics card looks through plots ${times.toFixed(1)} times as fast as a processor, and does so from 256 MiB on.`
      : 'The graphics card looks through plots more slowly than a processor, so it is not asked.'
  },
  mended: (parts: number) => `${plural(parts, 'damaged part')} made again.`,
  pause: 'Stop',
  resume: 'Go on',
  check: 'Read it through',
  remove: 'Remove',
  removeSure: 'Remove for good',
  keep: 'Keep it',
  best: (best: SpaceView['best']) =>
    `Best answer of the last ${plural(best.length, 'block')}: as good as one leaf in ${Math.max(...best.map(({ oneIn }) => oneIn)).toLocaleString('en')}.`,
  counts: ({ challenges, answers, late }: SpaceView) =>
    `Since the start: asked ${plural(challenges, 'time')}, answered ${plural(answers, 'time')}${late === 0 ? '' : `, too late ${plural(late, 'time')}`}.`
}
