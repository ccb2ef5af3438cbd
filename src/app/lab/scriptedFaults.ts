/** Builds the faults that lessons, levels and flawed rules put into their scripts. */
import type { LabAction } from '#shared/lab/lab'

/** The numbers of the lab's first five nodes, under their default names. */
export const [MOTH, FERN, OTTER, WREN, QUARTZ] = [0, 1, 2, 3, 4] as const
/** By default a fault starts at this time, when two blocks are final. */
export const FAULT_MS = 4500

export const firstNodes = (count: number): number[] => Array.from({ length: count }, (_, node) => node)

export const crash = (node: number, at = FAULT_MS, until: number | null = null): LabAction => ({
  do: 'off',
  node,
  at,
  until
})

/** Cuts the nodes in `left` off from the rest. */
export const partition = (
  left: number[],
  at = FAULT_MS,
  until: number | null = null
): Extract<LabAction, { do: 'split' }> => ({
  do: 'split',
  left,
  at,
  until
})

/** Adds `ms` to every message to or from the node. */
export const slow = (node: number, ms: number, at = FAULT_MS, until: number | null = null): LabAction => ({
  do: 'slow',
  node,
  at,
  until,
  ms
})

export const equivocate = (node: number, at = FAULT_MS): LabAction => ({ do: 'lie', node, at, how: 'two' })
