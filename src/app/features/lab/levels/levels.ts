/**
 * Defines the lab's twenty puzzle levels. Each has an initial simulated run, a limit on the user's
 * moves and a check for success.
 */
import type { LabAction, LabScript } from '../../../../bridge/lab'
import type { LevelName } from '../../../i18n/levels'
import { LEVEL_CHECKS } from './levelChecks'
import type { LevelCheck } from './levelChecks'

export type Chapter = 'look' | 'break' | 'mend' | 'design'

export interface Level {
  number: number
  name: LevelName
  chapter: Chapter
  script: LabScript
  /** The time at which the level opens, in ms since the start of the run. */
  at: number
  /**
   * The maximum number of moves (faults that the user adds, changes or removes), or null if there
   * is no limit.
   */
  maxMoves: number | null
  /**
   * The fewest moves (faults that the user adds, changes or removes) that solve the level, or null
   * if it needs none.
   */
  minMoves: number | null
  /** Whether the script's faults are hidden, so that the user has to discover them. */
  isHidden: boolean
  /** Whether the level's check needs a run under the rules of every consensus family. */
  comparesRules: boolean
  /**
   * The index of the correct answer to the level's prediction question, or null if the level asks
   * no question.
   */
  answer: number | null
  check: LevelCheck
}

type LevelSpec = Partial<Omit<Level, 'number' | 'name' | 'chapter' | 'script' | 'check'>> & {
  acts?: readonly LabAction[]
  script?: Partial<LabScript>
}

const ROOM: LabScript = { family: 'midnight', mode: 'lowestHash', seed: 7, nodes: 5, acts: [] }
const crash = (node: number, at = 4500): LabAction => ({ do: 'off', node, at, until: null })
/** The time just before the votes for block 3 are sent. */
const THIRD_BLOCK_MS = 6050

const LEVEL_SPECS: Record<Chapter, Partial<Record<LevelName, LevelSpec>>> = {
  look: {
    fourthVote: { at: 6003 },
    lastToKnow: { at: 6200 },
    costlyLoss: { at: THIRD_BLOCK_MS + 60, acts: [crash(3)], maxMoves: 1, minMoves: 1 },
    freeLoss: { at: THIRD_BLOCK_MS + 60, maxMoves: 1, minMoves: 1 },
    inTime: { at: 6500, acts: [crash(3)], maxMoves: 1, minMoves: 1 }
  },
  break: {
    oneMove: { at: 5900, maxMoves: 1, minMoves: 1, answer: 2 },
    fewestOut: { at: 5900, minMoves: 2, answer: 1 },
    oneHalf: { at: 5900, minMoves: 1, answer: 1 },
    stolenTurn: { at: 7900, minMoves: 1 },
    twoTruths: { at: 5900, minMoves: 1 }
  },
  mend: {
    repair: { at: 6600, acts: [{ do: 'split', left: [0, 1], at: 4500, until: null }, crash(2)], minMoves: 2 },
    sentTwice: {
      at: THIRD_BLOCK_MS + 60,
      acts: [crash(3), { do: 'lose', message: { kind: 'vote', height: 3, from: 0, to: 1, nth: 0 } }],
      maxMoves: 1,
      minMoves: 1
    },
    liar: { at: 3900, acts: [{ do: 'lie', node: 4, at: 3000, how: 'two' }], isHidden: true },
    slowLink: {
      at: 6100,
      acts: [crash(3, 2500), { do: 'slow', node: 2, at: 2500, until: null, ms: 600 }],
      isHidden: true,
      minMoves: 1
    },
    fewBack: { at: 7000, acts: [crash(0), crash(1), crash(2)], minMoves: 2, answer: 1 }
  },
  design: {
    fewMessages: { at: 6100, comparesRules: true, answer: 0 },
    noWaiting: { at: 6100, script: { family: 'spacetime', mode: null }, acts: [crash(1, 2500)], comparesRules: true },
    slowWins: {
      at: 6100,
      script: { mode: 'firstToQuorum' },
      acts: [{ do: 'slow', node: 2, at: 0, until: null, ms: 300 }]
    },
    biggerRoom: {
      at: 6100,
      script: { nodes: 4 },
      acts: [
        { do: 'lie', node: 2, at: 2500, how: 'quiet' },
        { do: 'lie', node: 3, at: 2500, how: 'quiet' }
      ],
      answer: 2
    },
    twoFinals: { at: 4500, script: { nodes: 4, seed: 2 }, minMoves: 3 }
  }
}

const DEFAULTS = { maxMoves: null, minMoves: null, isHidden: false, comparesRules: false, answer: null, at: 6000 }

/**
 * How far past the current time a level's run is simulated and checked, in virtual ms. This covers
 * seven blocks.
 */
export const CHECKED_PERIOD_MS = 15_000

/** The browser storage key for the solved levels. */
export const LEVELS_KEY = 'quorumble.levels'

export const LEVELS: readonly Level[] = Object.entries(LEVEL_SPECS)
  .flatMap(([chapter, specs]) =>
    Object.entries(specs).map(([name, plan]) => ({ chapter: chapter as Chapter, name: name as LevelName, plan }))
  )
  .map(({ chapter, name, plan: { acts = [], script, ...plan } }, i) => ({
    ...DEFAULTS,
    ...plan,
    number: i + 1,
    name,
    chapter,
    script: { ...ROOM, ...script, acts },
    check: LEVEL_CHECKS[name]
  }))

const keyOf = (act: LabAction): string => JSON.stringify({ ...act, until: undefined })

/**
 * Counts the faults that the user has added to, changed in or removed from a level's script. Ending
 * an ongoing fault counts as one move.
 */
export function countMoves(base: readonly LabAction[], acts: readonly LabAction[]): number {
  const same = new Set(base.map(act => JSON.stringify(act)))
  const [old, now] = [new Set(base.map(keyOf)), new Set(acts.map(keyOf))]
  const changed = acts.filter(act => !same.has(JSON.stringify(act))).length
  return changed + [...old].filter(key => !now.has(key)).length
}
