/** The single-key shortcuts that step from block to block. */
const STEPS: Record<string, -1 | 1> = { j: -1, ',': -1, k: 1, '.': 1 }

/** Returns -1 for a key that asks for the older block, 1 for the newer block, and otherwise null. */
export function blockStepOf(event: KeyboardEvent): -1 | 1 | null {
  if (event.ctrlKey || event.metaKey || event.altKey) return null
  if ((event.target as HTMLElement).closest('input:not([type="range"]), textarea, select, dialog')) return null
  return STEPS[event.key] ?? null
}
