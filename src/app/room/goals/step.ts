/** The goals in their order, and the step that leads to one. */
import type { Hex } from '#shared/hex'
import type { DecisiveWin } from '#shared/social/persuasion'
import type { BotsHost } from '../live/companyStep.ts'

export const GOALS = [
  'join',
  'vote',
  'ally',
  'allyBlock',
  'block',
  'meme',
  'memeBlock',
  'loved',
  'agent',
  'critic',
  'lead'
] as const
export type Goal = (typeof GOALS)[number]

/** Identifies the report of a block that the user's move won. `ally` is null if a meme won it. */
export type ReportedWin = Pick<DecisiveWin, 'height' | 'ally'>

export type StepAction =
  | { kind: 'link'; label: string; href: string }
  /** Opens a node's dialog on the Live screen. */
  | { kind: 'node'; label: string; publicKey: Hex }
  | { kind: 'addBots'; label: string; host: BotsHost }
  /** Moves on from the report of a block that the user's move won. */
  | { kind: 'dismiss'; label: string; win: ReportedWin }
  /** Cuts off the next leader of a testnet, or ends that experiment. */
  | { kind: 'cutLeader' | 'endCut'; label: string }
  | { kind: 'becomeFull' | 'openChaos' | 'copyKey' }

export interface Step {
  title: string
  how: string
  /** Absent if the user only has to wait. */
  action?: StepAction
}
