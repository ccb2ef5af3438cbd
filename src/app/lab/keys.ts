/** The lab's keyboard shortcuts. Every shortcut also has a button. */
import { afterKey } from './deeds'
import type { Lab } from './labState.svelte'
import type { Reel, StepBy } from './reel.svelte'

/** Uses the composed path because the code editor keeps its text in a shadow DOM. */
const within = (event: KeyboardEvent, selector: string): boolean => (event.composedPath()[0] as HTMLElement).closest(selector) !== null

export const isTyping = (event: KeyboardEvent): boolean => within(event, 'input:not([type=range]), select, textarea, dialog, [contenteditable="true"]')

/**
 * Whether the diagram should handle a key, rather than a text field, a focused button or the
 * browser.
 */
export function isForPicture(event: KeyboardEvent, hasShortcuts: boolean): boolean {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || isTyping(event)) return false
  return (hasShortcuts || event.key.length > 1) && (event.key !== ' ' || !within(event, 'button, a, summary'))
}

/**
 * Handles the keys for playback and selection.
 * @returns whether the key was handled
 */
function onTimeKey(lab: Reel, key: string, stepBy: StepBy): boolean {
  const { trace, chosen } = lab
  if (trace === null) return false
  const steps: Record<string, () => void> = {
    ' ': () => (lab.isPlaying = !lab.isPlaying),
    ',': () => lab.step(stepBy, false),
    '.': () => lab.step(stepBy, true),
    ArrowLeft: () => lab.step(stepBy, false),
    ArrowRight: () => lab.step(stepBy, true),
    j: () => lab.step('block', false),
    k: () => lab.step('block', true),
    Home: () => lab.goTo(0),
    End: () => lab.goTo(trace.until),
    m: () => lab.chooseNext(),
    n: () => (lab.chosen = { node: chosen !== null && 'node' in chosen ? (chosen.node + 1) % trace.nodes : 0 })
  }
  const small = key.length === 1 ? key.toLowerCase() : key
  if (Object.hasOwn(steps, small)) {
    steps[small]!()
    return true
  }
  if (chosen === null || key !== 'Escape') return false
  lab.chosen = null
  return true
}

/** The keydown handler for read-only views, which have no fault shortcuts. */
export function windByKey(event: KeyboardEvent, hasShortcuts: boolean, lab: Reel, stepBy: StepBy): void {
  if (isForPicture(event, hasShortcuts) && onTimeKey(lab, event.key, stepBy)) event.preventDefault()
}

/**
 * Handles the keys for playback and selection, and those that apply a fault to the selection.
 * @returns whether the key was handled
 */
export function onLabKey(lab: Lab, key: string, stepBy: StepBy): boolean {
  if (onTimeKey(lab, key, stepBy)) return true
  if (lab.trace === null || lab.chosen === null) return false
  const acts = afterKey(lab.script, lab.chosen, lab.at, key.length === 1 ? key.toLowerCase() : key)
  if (acts !== null) void lab.act(acts)
  return acts !== null
}
