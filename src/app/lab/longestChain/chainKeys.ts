/** The keyboard shortcuts of the longest-chain workspace. They match those of the BFT workspace. */
import { affectsLongestChain } from '#shared/lab/longestChain'
import { applyFaultKey } from '../faults.ts'
import { shortcutOf, timeKeys } from '../keyboard.ts'
import type { StepBy } from '../playback.svelte.ts'
import type { ChainLab } from './chainLab.svelte.ts'

/** @returns whether the key was handled */
export function handleChainKey(lab: ChainLab, key: string, stepBy: StepBy): boolean {
  const { trace, moment, chosen } = lab
  if (trace === null || moment === null) return false
  const node = chosen !== null && 'node' in chosen ? chosen.node : null
  const block = chosen !== null && 'block' in chosen ? chosen.block : null
  const newest = moment.status.length - 1
  const handlers = timeKeys(lab, trace.until, stepBy)
  handlers['n'] = () => (lab.chosen = { node: node === null ? 0 : (node + 1) % trace.names.length })
  if (!lab.withBft && newest > 0)
    handlers['b'] = () => (lab.chosen = { block: block !== null && block > 1 ? Math.min(block - 1, newest) : newest })
  if (chosen !== null) handlers['Escape'] = () => (lab.chosen = null)
  const shortcut = shortcutOf(key)
  if (Object.hasOwn(handlers, shortcut)) {
    handlers[shortcut]!()
    return true
  }
  const acts = node === null ? null : applyFaultKey(lab.script, { node }, lab.at, shortcut)
  if (acts === null || !acts.every(act => lab.script.acts.includes(act) || affectsLongestChain(act))) return false
  void lab.setFaults(acts)
  return true
}
