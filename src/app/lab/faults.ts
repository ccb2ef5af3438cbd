/**
 * The faults that the user can apply to a message or a node, indexed by keyboard shortcut. A script
 * stores its faults in `acts`.
 */
import type { LabAction, LabScript, LabMessageId } from '#shared/lab/lab'
import { isActiveAt, outageAt, partitionAt } from './moment.ts'

/**
 * The extra latency of a delayed message or a slow node. It is more than twice the longest normal
 * latency, so later votes overtake the delayed message.
 */
export const DELAY_MS = 300
/** How long a node that loses its data stays down. This is shorter than one block interval. */
const DATA_LOSS_DOWNTIME_MS = 1000

export function messageFaults(message: LabMessageId): Record<'d' | 'l' | '2' | 'c', LabAction> {
  return {
    d: { do: 'lose', message },
    l: { do: 'late', message, ms: DELAY_MS },
    2: { do: 'twice', message },
    c: { do: 'change', message }
  }
}

export function nodeFaults(node: number, at: number): Record<'o' | 's' | 'f' | 'x' | 'v' | 'h', LabAction> {
  return {
    o: { do: 'off', node, at, until: null },
    s: { do: 'slow', node, at, until: null, ms: DELAY_MS },
    f: { do: 'forget', node, at, until: at + DATA_LOSS_DOWNTIME_MS },
    x: { do: 'lie', node, at, how: 'two' },
    v: { do: 'lie', node, at, how: 'quiet' },
    h: { do: 'lie', node, at, how: 'height' }
  }
}

/**
 * Ends the fault `act` at time `at` and returns the new list of faults. The fault is removed
 * instead if it has not lasted any time yet or cannot have an end time.
 */
export function endFault(acts: readonly LabAction[], act: LabAction, at: number): LabAction[] {
  return acts.flatMap(each => (each !== act ? [each] : 'until' in each && each.at < at ? [{ ...each, until: at }] : []))
}

/** What a fault does, without its times. */
const effectOf = (act: LabAction): string => JSON.stringify({ ...act, at: 0, until: 0 })

/**
 * Adds a fault. If the user has stepped back to before the same fault, that one starts earlier instead.
 * A split ends where another begins.
 */
export function withFault(acts: readonly LabAction[], added: LabAction): LabAction[] {
  if (!('at' in added) || ('until' in added && added.until !== null)) return [...acts, added]
  const isSameKind = (act: LabAction): boolean =>
    act.do === 'split' ? added.do === 'split' : effectOf(act) === effectOf(added)
  const [next] = acts
    .flatMap(act => ('at' in act && act.at > added.at && isSameKind(act) ? [act] : []))
    .sort((a, b) => a.at - b.at)
  if (next === undefined) return [...acts, added]
  if (effectOf(next) === effectOf(added)) return acts.map(act => (act === next ? { ...next, at: added.at } : act))
  return [...acts, { ...added, until: next.at } as LabAction]
}

/** Ends every split that is in force, of which a link can have several. */
export const withoutSplitAt = (acts: readonly LabAction[], at: number): LabAction[] =>
  acts.flatMap(act => (act.do === 'split' && isActiveAt(act, at) ? endFault([act], act, at) : [act]))

/** Returns the fault that slows the node down at time `at`, or null. */
export const slowdownAt = ({ acts }: LabScript, node: number, at: number): LabAction | null =>
  acts.find(act => act.do === 'slow' && act.node === node && act.at <= at && (act.until === null || act.until > at)) ??
  null

/**
 * Isolates the node from time `at` and returns the new list of faults. If the network is already
 * partitioned, the node moves to the other side of the partition instead.
 */
export function togglePartitionSide(script: LabScript, node: number, at: number): readonly LabAction[] {
  const partition = partitionAt(script, at)
  const otherActs = partition === null ? script.acts : endFault(script.acts, partition, at)
  const before = partition?.left ?? []
  const left = before.includes(node) ? before.filter(other => other !== node) : [...before, node].sort((a, b) => a - b)
  return left.length % script.nodes === 0
    ? otherActs
    : withFault(otherActs, { do: 'split', left, at, until: partition?.until ?? null })
}

/**
 * Returns the faults after the shortcut `key` is applied to the selected node or message, or null
 * if the key has no effect on it.
 */
export function applyFaultKey(
  script: LabScript,
  chosen: { node: number } | { message: LabMessageId },
  at: number,
  key: string
): readonly LabAction[] | null {
  const { acts } = script
  const add = (faults: Record<string, LabAction>): readonly LabAction[] | null =>
    Object.hasOwn(faults, key) ? withFault(acts, faults[key]!) : null
  if ('message' in chosen) return add(messageFaults(chosen.message))
  const outage = outageAt(script, chosen.node, at)
  if (outage !== null) return key === 'o' ? endFault(acts, outage, at) : null
  if (key === 't') return togglePartitionSide(script, chosen.node, at)
  const slow = key === 's' ? slowdownAt(script, chosen.node, at) : null
  return slow === null ? add(nodeFaults(chosen.node, at)) : endFault(acts, slow, at)
}

/** The full list from which each shortened list of faults was made. */
const fullLists = new WeakMap<readonly LabAction[], readonly LabAction[]>()

/**
 * Keeps only the faults that are valid in a network with this many nodes. The others return with their nodes, unless
 * the faults have been changed in between.
 */
export function faultsForNodeCount(acts: readonly LabAction[], nodes: number): LabAction[] {
  const all = fullLists.get(acts) ?? acts
  const valid = all.filter(act => {
    if ('message' in act) return act.message.from < nodes && act.message.to < nodes
    return act.do === 'split' ? act.left.length < nodes && act.left.every(node => node < nodes) : act.node < nodes
  })
  fullLists.set(valid, all)
  return valid
}
