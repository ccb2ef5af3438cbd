/** The goals in their order, and the step that leads to one. */
import type { Hex } from '../../../bridge/hex'
import type { PracticeHost } from '../live/companyStep'

export const GOALS = ['join', 'vote', 'block', 'ally', 'meme', 'loved', 'agent', 'critic', 'memeBlock', 'lead'] as const
export type Goal = (typeof GOALS)[number]

export type StepAction =
  | { kind: 'link'; label: string; href: string }
  /** Opens a node's dialog on the Live screen. */
  | { kind: 'node'; label: string; publicKey: Hex }
  | { kind: 'addBots'; label: string; host: PracticeHost }
  | { kind: 'becomeFull' | 'openChaos' | 'copyKey' }

export interface Step {
  title: string
  how: string
  /** Absent if the user only has to wait. */
  action?: StepAction
}
