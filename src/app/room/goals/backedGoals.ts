/** The goals of a room with backing, where allies and memes win blocks without a detour to a testnet. */
import type { Status } from '#shared/views/status'
import { backedGoalText, goalText } from '../../i18n/room/goals.ts'
import { hasBacking } from '../backing/hasBacking.ts'
import { GOALS, type Goal } from './step.ts'

/** No validator judges a block there, and influence decides nothing, so `critic` and `lead` are left out. */
const BACKED_GOALS: readonly Goal[] = [
  'join',
  'vote',
  'ally',
  'allyBlock',
  'block',
  'meme',
  'loved',
  'memeBlock',
  'agent'
]

/** Returns a room's goals in their order. */
export const goalsIn = (status: Status | null): readonly Goal[] => (hasBacking(status) ? BACKED_GOALS : GOALS)

export const goalTextIn = (goal: Goal, status: Status | null) => ({
  ...goalText.goals[goal],
  ...(hasBacking(status) && backedGoalText.goals[goal]),
  ...(hasBacking(status) && status?.role === 'light' && backedGoalText.light[goal])
})
