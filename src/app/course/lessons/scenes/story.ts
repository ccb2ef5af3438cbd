/** A lesson's scene as data: the steps in which one simulated run is told, and what each step shows. */
import type { SimApi } from '#shared/api'
import type { LabMessageKind } from '#shared/lab/lab'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'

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
  tone?: 'good' | 'warn' | 'cheat'
  /** A seat for each vote that the block needs, and the votes for it that the creature holds. */
  seats?: { voters: readonly number[]; needed: number }
}

export interface Creature {
  name: string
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

/** A picture of the nodes in a ring, which suits a lesson about the messages between them. */
export interface Frame {
  /** The time, where it matters. */
  clock?: string | undefined
  /** Drawn over the ring. */
  marks?: Marks
  creatures: readonly Creature[]
  /** The two sides of a partition. A creature that is on neither reaches both. */
  sides: readonly [readonly number[], readonly number[]] | null
  /** Either all frames of a story have a chain, or none has. Up to 30 columns fit. */
  chain?: { caption: string; columns: number; links: readonly ChainLink[] }
}

/** Either a ring, or a drawing of the lesson's own object. */
export type Picture = Frame | { marks: Marks }

/** The step plays the run from `from` to `to`, and then rests there with its messages still drawn. */
export interface StoryStep {
  sentence: string
  from: number
  to: number
  flights: readonly Flight[]
  /** Says which run this is, in a story that compares several. */
  runName?: string
  frameAt(time: number): Picture
}

/**
 * A step with a drawing instead of the ring.
 * @param at the time of the run at which the sentence holds
 * @param draw gets the fraction of the step that has been played, and rests at 1
 */
export const drawnStep = (sentence: string, at: number, draw: (progress: number) => Marks): StoryStep => ({
  sentence,
  from: at - 1,
  to: at,
  flights: [],
  frameAt: time => ({ marks: draw(time - at + 1) })
})

export interface Story {
  /** The first step is the situation. */
  steps: readonly StoryStep[]
  /** What stands for this run beside others: a short sentence, and a small drawing around the origin. */
  summary?: StoryStep
  /** Opens the same run in the lab. */
  href: string
  /** The link's text, if it leads elsewhere. */
  hrefLabel?: string
}

/** One state of a picture that the learner plays with. */
export interface Position {
  marks: Marks
  /** Sets the task, or says what the last move has done. */
  sentence: string
  /** A move keeps its index from one position to the next, so that it keeps the keyboard's focus. */
  moves: readonly Move[]
  /** Either all positions of an activity have a slider, or none has. */
  slider?: Slider
}

/** A whole number that the learner sets below the picture. */
export interface Slider {
  label: string
  /** The value in words, which is shown beside the label and which a screen reader says. */
  valueText: string
  min: number
  max: number
  value: number
  slide(value: number): Position
}

/** A part of the picture that can be tapped. */
export interface Move {
  label: string
  at: Point
  size: Size
  play(): Position
}

export interface Scene {
  /** The situation of the question, which must not answer it. It needs no simulation, so it appears at once. */
  opening: Picture
  /** The one thing that the learner can change. The main button plays the first option. */
  control: { label: string; options: Readonly<Record<string, string>> }
  /** Simulates one option of the control. It rejects if the simulator fails. */
  tell(api: SimApi, option: string): Promise<Story>
  /** Whether the opening picture shows several runs, so that playing must start with the first one's situation. */
  opensWithAllRuns?: boolean
  /** Starts what the learner can do in the picture after watching. */
  activity?: () => Position
}

/** Makes a scene from its text, which holds the control and is passed on to `tell`. */
export function defineScene<Text extends Pick<Scene, 'control'>>(
  text: Text,
  pictures: Pick<Scene, 'opening' | 'activity'>,
  tell: (api: SimApi, option: string, text: Text) => Promise<Story>
): Scene {
  return { ...pictures, control: text.control, tell: (api, option) => tell(api, option, text) }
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
