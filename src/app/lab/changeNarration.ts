/** Says what the user has just changed in a run, and what that causes. */
import type { LabAction, LabScript } from '#shared/lab/lab'
import { labText } from '../i18n/lab/lab.ts'
import { narrationText } from '../i18n/lab/labNarration.ts'
import { describeRules } from '../ui/familyText.ts'
import { isActiveAt, partitionAt } from './moment.ts'
import { sentences, type Narration } from './narration.ts'
import { differenceOf } from './runDifference.ts'
import type { Trace } from './trace.ts'
import { votersAt } from './voters.ts'

export interface Change {
  kind: 'faults' | 'undone' | 'redone' | 'opened'
  /** The run before the change. */
  before: { script: LabScript; trace: Trace }
}

const { change: text } = narrationText

function describeFaults(before: readonly LabAction[], now: readonly LabAction[], at: number, trace: Trace): string {
  const name = (node: number): string => trace.room.names[node]!
  const added = now.findLast(act => !before.includes(act))
  const removed = before.find(act => !now.includes(act))
  if (added === undefined) return removed === undefined ? text.redone : text.removed(labText.act(removed, name))
  const isEdit = removed !== undefined && before.indexOf(removed) === now.indexOf(added)
  if (!isEdit || labText.act(removed, name) !== labText.act(added, name)) return narrationText.faultStarts(added, name)
  const isStillSplit = added.do === 'split' && now.some(act => act.do === 'split' && isActiveAt(act, at))
  return 'until' in added && added.until === at && !isStillSplit
    ? narrationText.faultEnds(added, name)
    : text.retimed(labText.act(added, name))
}

function describeFinality(before: Trace, now: Trace): string {
  const difference = differenceOf(before, now)
  if (difference === null) return text.noEffect(Math.min(before.until, now.until))
  const { height, before: was, now: is } = difference
  if (is.finalAt === null) return text.halts(height, now.until)
  if (was.finalAt === null) return text.resumes(height, is.finalAt)
  const { names } = now.room
  return sentences(
    is.finalAt !== was.finalAt && text.shifts(height, is.finalAt - was.finalAt),
    is.proposer !== was.proposer && text.winner(height, names[was.proposer!]!, names[is.proposer!]!)
  )
}

function describeEffect(before: Trace, now: Trace): string {
  if (now.broken?.isFork === true && before.broken === null) return text.forks(now.broken.at)
  const caught = [...now.convicted].find(([node, at]) => !before.convicted.has(node) && at <= before.until)
  return sentences(describeFinality(before, now), caught && text.caught(now.room.names[caught[0]]!, caught[1]))
}

/** Says whether the nodes still have a quorum, if the change has altered who can vote at this time. */
function describeQuorum(before: LabScript, now: LabScript, at: number, trace: Trace): { split?: string; note: string } {
  const { sides } = votersAt(now, at)
  if (JSON.stringify(sides) === JSON.stringify(votersAt(before, at).sides)) return { note: '' }
  const { quorum } = trace.room
  const [left = 0, right] = sides.map(side => side.length)
  const rule = narrationText.quorum(quorum, trace.nodes)
  if (right === undefined) return { note: sentences(rule, narrationText.votersLeft(left, quorum)) }
  return { split: narrationText.split(left, right, quorum), note: rule }
}

/**
 * @param trace the trace on screen, which is still the old one while the change is simulated
 * @param hasSecrets whether the user has to discover some faults, which a count of voters would reveal
 */
export function narrateChange(
  { kind, before }: Change,
  script: LabScript,
  trace: Trace,
  at: number,
  hasSecrets = false
): Narration {
  if (kind === 'opened') {
    const rules = script.own?.isRule ? text.ownRules : describeRules(trace.room.rules)
    return { headline: text.opened(rules, script.nodes, script.seed), note: '', quip: null }
  }
  const action = kind === 'faults' ? describeFaults(before.script.acts, script.acts, at, trace) : text[kind]
  const { split, note } = hasSecrets ? { split: undefined, note: '' } : describeQuorum(before.script, script, at, trace)
  const effect = trace === before.trace ? text.simulating : describeEffect(before.trace, trace)
  // The diagram shows who is on which side, so a new split leads with its consequence.
  if (split !== undefined && partitionAt(script, at) !== partitionAt(before.script, at))
    return { headline: split, note: sentences(note, effect), quip: null }
  return { headline: action, note: sentences(split, note, effect), quip: null }
}
