/** What the diagram's painters draw, and the rules that they share. */
import { FATES, type LabScript } from '#shared/lab/lab'
import type { Avatar } from '#app/session/avatars/avatars'
import { ARRIVED, partitionAt, type Moment } from '../moment.ts'
import type { Trace } from '../trace.ts'
import { dividerOf, type Layout } from './layout.ts'
import type { Palette } from './palette.ts'

export interface Scene {
  trace: Trace
  script: LabScript
  moment: Moment
  layout: Layout
  palette: Palette
  avatars: readonly Avatar[]
  /** The index of the selected message. */
  chosen: number | null
  /** Whether events after the current time are hidden. */
  hidesFuture: boolean
  /** The node whose knowledge is shown, or null to show the whole network. */
  observer: number | null
  /** The votes that a block needs, or null if the diagram does not show that. */
  quorum: number | null
}

/** A block has its proposer's colour, and so have the votes for it. A recording may lack the block of a vote. */
export function blockColour({ trace, avatars, palette }: Scene, block: number | null): string {
  const proposer = block === null ? undefined : trace.blocks[block]?.proposer
  return avatars[proposer ?? -1]?.fill ?? palette.muted
}

/** The fraction of its path that a lost message is shown to travel. */
const LOST_FRACTION = 0.5
const CHANGED = FATES.indexOf('changed')
const CUT = FATES.indexOf('cut')

/**
 * Whether a message belongs to a sample of the given fraction. The choice is stable between frames
 * and favours no sender or receiver.
 */
export const isSampled = (index: number, fraction: number): boolean =>
  (Math.imul(index, 0x9e37_79b1) >>> 0) / 2 ** 32 < fraction

/** Returns how much of its path a message travels. A partition stops it at the dividing line. */
export function travelledFraction(
  { trace: { messages: m }, script, layout }: Pick<Scene, 'trace' | 'script' | 'layout'>,
  index: number,
  where: 'lanes' | 'ring'
): number {
  const fate = m.fate[index]
  if (fate === ARRIVED || fate === CHANGED) return 1
  const partition = fate === CUT ? partitionAt(script, m.sentAt[index]!) : null
  const divider = partition === null ? null : dividerOf(layout, partition.left)
  if (divider === null) return LOST_FRACTION
  const across = (node: number): number =>
    where === 'lanes' ? layout.lanes[node]! : layout.nodes[node]![layout.isTall ? 'x' : 'y']
  const a = across(m.from[index]!)
  const b = across(m.to[index]!)
  const fraction = (divider[where] - a) / (b - a)
  return fraction > 0 && fraction < 1 ? fraction : LOST_FRACTION
}
