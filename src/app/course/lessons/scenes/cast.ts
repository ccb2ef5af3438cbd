/** The nodes of a simulated run, for pictures that are drawn before it or from it. */
import { sceneText } from '#app/i18n/course/screen'
import { simulatedAvatarAt } from '#app/session/avatars/avatars'
import type { Member } from '#app/ui/drawing/figures'
import { firstNodes } from '#app/lab/scriptedFaults'
import type { Chip, Creature, Frame } from './story.ts'

/** How long the nodes of a simulation wait for the best-ranked block. */
export const TIMEOUT_MS = 1200

export const nameOf = (node: number): string => sceneText.nodeNames[node] ?? ''
export const avatarOf = simulatedAvatarAt
export const colourOf = (node: number): string => avatarOf(node).fill
export const memberOf = (node: number, fault?: Member['fault']): Member => ({
  avatar: avatarOf(node),
  name: nameOf(node),
  fault
})

export const CRASHED: Chip = { text: sceneText.roles.down, tone: 'warn' }

/** More than two thirds. */
export const quorumOf = (nodes: number): number => Math.floor((2 * nodes) / 3) + 1

/** Adds a node to a list, or removes it. */
export const toggled = (nodes: readonly number[], node: number): number[] =>
  nodes.includes(node) ? nodes.filter(each => each !== node) : [...nodes, node]

/**
 * A ring in which nothing has happened yet.
 * @param left the nodes on one side of a partition
 */
export function situation(
  count: number,
  describe: (node: number) => Partial<Creature>,
  left?: readonly number[]
): Frame {
  const nodes = firstNodes(count)
  return {
    creatures: nodes.map(node => ({ name: nameOf(node), isDown: false, chips: [], ...describe(node) })),
    sides: left === undefined ? null : [left, nodes.filter(node => !left.includes(node))]
  }
}
