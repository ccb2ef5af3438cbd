/**
 * The faults that the user can apply to a message or a node, indexed by keyboard shortcut. A script
 * stores its faults in `acts`.
 */
import type { Act, LabScript, MessageName } from '../../bridge/lab'
import { outBy, splitAt } from './moment'

/**
 * The extra latency of a delayed message or a slow node. It is more than twice the longest normal
 * latency, so later votes overtake the delayed message.
 */
export const LATE_MS = 300
/** How long a node that loses its data stays down. This is shorter than one block interval. */
const FORGET_MS = 1000

export function onMessage(message: MessageName): Record<'d' | 'l' | '2' | 'c', Act> {
  return { d: { do: 'lose', message }, l: { do: 'late', message, ms: LATE_MS }, 2: { do: 'twice', message }, c: { do: 'change', message } }
}

export function onNode(node: number, at: number): Record<'o' | 's' | 'f' | 'x' | 'v' | 'h', Act> {
  return {
    o: { do: 'off', node, at, until: null },
    s: { do: 'slow', node, at, until: null, ms: LATE_MS },
    f: { do: 'forget', node, at, until: at + FORGET_MS },
    x: { do: 'lie', node, at, how: 'two' },
    v: { do: 'lie', node, at, how: 'quiet' },
    h: { do: 'lie', node, at, how: 'height' }
  }
}

/**
 * Returns the faults with `act` ended at time `at`. The fault is removed if it has not lasted any
 * time yet or cannot have an end time.
 */
export function ended(acts: readonly Act[], act: Act, at: number): Act[] {
  return acts.flatMap(each => (each !== act ? [each] : 'until' in each && each.at < at ? [{ ...each, until: at }] : []))
}

/** Returns the fault that slows the node down at time `at`, or null. */
export const slowedBy = ({ acts }: LabScript, node: number, at: number): Act | null =>
  acts.find(act => act.do === 'slow' && act.node === node && act.at <= at && (act.until === null || act.until > at)) ?? null

/**
 * Returns the faults with the node isolated from time `at`. If the network is already partitioned,
 * the node moves to the other side instead.
 */
export function torn(script: LabScript, node: number, at: number): readonly Act[] {
  const tear = splitAt(script, at)
  const rest = tear === null ? script.acts : ended(script.acts, tear, at)
  const before = tear?.left ?? []
  const left = before.includes(node) ? before.filter(other => other !== node) : [...before, node].sort((a, b) => a - b)
  return left.length % script.nodes === 0 ? rest : [...rest, { do: 'split', left, at, until: tear?.until ?? null }]
}

/**
 * Returns the faults after the shortcut `key` is applied to the selected node or message, or null
 * if the key has no effect on it.
 */
export function afterKey(script: LabScript, chosen: { node: number } | { message: MessageName }, at: number, key: string): readonly Act[] | null {
  const { acts } = script
  const add = (deeds: Record<string, Act>): readonly Act[] | null => (Object.hasOwn(deeds, key) ? [...acts, deeds[key]!] : null)
  if ('message' in chosen) return add(onMessage(chosen.message))
  const lasting = outBy(script, chosen.node, at)
  if (lasting !== null) return key === 'o' ? ended(acts, lasting, at) : null
  if (key === 't') return torn(script, chosen.node, at)
  const slow = key === 's' ? slowedBy(script, chosen.node, at) : null
  return slow === null ? add(onNode(chosen.node, at)) : ended(acts, slow, at)
}

/** Keeps only the faults that are still valid in a network with this many nodes. */
export function actsAmong(acts: readonly Act[], nodes: number): Act[] {
  return acts.filter(act => {
    if ('message' in act) return act.message.from < nodes && act.message.to < nodes
    return act.do === 'split' ? act.left.length < nodes && act.left.every(node => node < nodes) : act.node < nodes
  })
}
