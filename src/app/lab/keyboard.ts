/** The lab's keyboard shortcuts. Every shortcut also has a button. */
import { applyFaultKey } from './faults.ts'
import type { Lab } from './labState.svelte.ts'
import type { Playback, StepBy } from './playback.svelte.ts'

/** Uses the composed path because the code editor keeps its text in a shadow DOM. */
const targetIsInside = (event: KeyboardEvent, selector: string): boolean =>
  (event.composedPath()[0] as HTMLElement).closest(selector) !== null

const isTyping = (event: KeyboardEvent): boolean =>
  targetIsInside(event, 'input:not([type=range]), select, textarea, dialog, [contenteditable="true"]')

/**
 * Whether the diagram should handle a key, rather than a text field, a focused button or the
 * browser.
 */
export function isDiagramKey(event: KeyboardEvent, hasShortcuts: boolean): boolean {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || isTyping(event)) return false
  return (hasShortcuts || event.key.length > 1) && (event.key !== ' ' || !targetIsInside(event, 'button, a, summary'))
}

/** @returns whether the event was the shortcut for undo or redo */
export function handleUndoKey(event: KeyboardEvent, lab: Pick<Lab, 'undo' | 'redo'>): boolean {
  const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z'
  if (!isUndo || event.defaultPrevented || isTyping(event)) return false
  event.preventDefault()
  void (event.shiftKey ? lab.redo() : lab.undo())
  return true
}

/** A letter's shortcut ignores its case. */
export const shortcutOf = (key: string): string => (key.length === 1 ? key.toLowerCase() : key)

/** The keys that move through a run, which ends at `until`. */
export const timeKeys = (
  playback: Pick<Playback, 'isPlaying' | 'step' | 'goTo'>,
  until: number,
  stepBy: StepBy
): Record<string, () => void> => ({
  ' ': () => (playback.isPlaying = !playback.isPlaying),
  ',': () => playback.step(stepBy, false),
  '.': () => playback.step(stepBy, true),
  ArrowLeft: () => playback.step(stepBy, false),
  ArrowRight: () => playback.step(stepBy, true),
  j: () => playback.step('block', false),
  k: () => playback.step('block', true),
  Home: () => playback.goTo(0),
  End: () => playback.goTo(until)
})

/**
 * Handles the keys for playback and selection.
 * @returns whether the key was handled
 */
function handlePlaybackKey(playback: Playback, key: string, stepBy: StepBy): boolean {
  const { trace, chosen } = playback
  if (trace === null) return false
  const handlers = timeKeys(playback, trace.until, stepBy)
  handlers['m'] = () => playback.chooseNext()
  handlers['n'] = () =>
    (playback.chosen = { node: chosen !== null && 'node' in chosen ? (chosen.node + 1) % trace.nodes : 0 })
  if (chosen !== null) handlers['Escape'] = () => (playback.chosen = null)
  const handler = handlers[shortcutOf(key)]
  handler?.()
  return handler !== undefined
}

/** The keydown handler for read-only views, which have no fault shortcuts. */
export function handlePlaybackKeydown(
  event: KeyboardEvent,
  hasShortcuts: boolean,
  playback: Playback,
  stepBy: StepBy
): void {
  if (isDiagramKey(event, hasShortcuts) && handlePlaybackKey(playback, event.key, stepBy)) event.preventDefault()
}

/**
 * Handles the keys for playback and selection, and those that apply a fault to the selection.
 * @returns whether the key was handled
 */
export function handleLabKey(lab: Lab, key: string, stepBy: StepBy): boolean {
  if (handlePlaybackKey(lab, key, stepBy)) return true
  if (lab.trace === null || lab.chosen === null) return false
  const acts = applyFaultKey(lab.script, lab.chosen, lab.at, shortcutOf(key))
  if (acts !== null) void lab.setFaults(acts)
  return acts !== null
}
