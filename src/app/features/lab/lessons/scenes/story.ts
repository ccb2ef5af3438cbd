/** A lesson's scene as data: the steps in which one simulated run is told, and what each step shows. */
import type { SimApi } from '../../../../../bridge/api'
import type { LabMessageKind } from '../../../../../bridge/lab'

/** How a block is drawn. Its votes have the same colour. */
export interface BlockLook {
  colour: string
  /** A letter or a short word, if the sentences call the block by one. */
  name?: string
}

/** A message between two creatures. Times are those of the trace. */
export interface Flight extends BlockLook {
  kind: LabMessageKind
  from: number
  to: number
  sentAt: number
  arriveAt: number
  isLost: boolean
}

/** One thing that a creature knows. There is room for two chips of about 15 characters. */
export interface Chip {
  block?: BlockLook
  text?: string
  tone?: 'good' | 'bad'
  /** The votes that the creature holds, followed by an empty seat for each that it still needs. */
  seats?: { voters: readonly number[]; needed: number }
}

export interface Creature {
  name: string
  /** The node whose avatar it has. The default is its own index. */
  face?: number
  /** A word such as "leader", drawn beside the name. */
  role?: string
  isDown: boolean
  chips: readonly Chip[]
}

/** A block in the chain beside the creatures. Two rows fit, or three if there are 30 columns. */
export interface ChainLink extends BlockLook {
  column: number
  row: number
  /** The row of its parent, which is in the previous column. The default is its own row, and null means none. */
  parentRow?: number | null
  state?: 'dropped' | 'secret'
}

export interface Frame {
  title: string
  creatures: readonly Creature[]
  /** The two sides of a partition. A creature that is on neither reaches both. */
  sides: readonly [readonly number[], readonly number[]] | null
  /** Either all frames of a story have a chain, or none has. Up to 30 columns fit. */
  chain?: { caption: string; columns: number; links: readonly ChainLink[] }
}

/** The step plays the run from `from` to `to`, and then rests there with its messages still drawn. */
export interface StoryStep {
  sentence: string
  from: number
  to: number
  flights: readonly Flight[]
  frameAt(time: number): Frame
}

export interface Story {
  /** The first step is the situation. It is shown before the prediction, and must not answer it. */
  steps: readonly StoryStep[]
  /** The creatures clockwise from the bottom left. The default is their own order. */
  order?: readonly number[]
  /** Opens the same run in the lab. */
  href: string
  /** The link's text, if it leads elsewhere. */
  hrefLabel?: string
}

export interface Scene {
  /** The one thing that the learner can change. The first option is the question's situation. */
  control: { label: string; options: Readonly<Record<string, string>> }
  /** Simulates one option of the control. It rejects if the simulator fails. */
  tell(api: SimApi, option: string): Promise<Story>
}

/** Makes a scene from its text, which holds the control and is passed on to `tell`. */
export function defineScene<Text extends Pick<Scene, 'control'>>(
  text: Text,
  tell: (api: SimApi, option: string, text: Text) => Promise<Story>
): Scene {
  return { control: text.control, tell: (api, option) => tell(api, option, text) }
}

/** A pause plays no longer than a message's usual journey. */
const LONGEST_GAP_MS = 120

/** Returns the time of the run at a fraction of a step's playback, which shortens the pauses. */
export function timeAt({ from, to, flights }: StoryStep, fraction: number): number {
  const events = flights.flatMap(({ sentAt, arriveAt }) => [sentAt, arriveAt]).filter(at => at > from && at < to)
  const times = [from, ...events.sort((a, b) => a - b), to]
  const gaps = times.slice(1).map((at, i) => Math.min(LONGEST_GAP_MS, at - times[i]!))
  let rest = fraction * gaps.reduce((sum, gap) => sum + gap, 0)
  for (const [i, gap] of gaps.entries()) {
    if (fraction < 1 && rest < gap) return times[i]! + ((times[i + 1]! - times[i]!) * rest) / gap
    rest -= gap
  }
  return to
}
