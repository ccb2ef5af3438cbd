/**
 * The agenda schedules the events that happen at the start of a block: alliance offers lapse,
 * alliances expire and disputes between agents are decided. It is a binary min-heap in the state,
 * so a block reads only the entries that are due instead of scanning every alliance.
 */
import { MAX_AGENDA } from '../limits.ts'
import { AgendaEntry } from '../schema.ts'
import type { StateEdit } from './worldState.ts'

/**
 * The kinds of scheduled events. The kind determines whether an agenda entry refers to an alliance
 * or to a dispute between agents (a conflict).
 */
export const DUE_ALLIANCE = 1
export const DUE_CONFLICT = 2

/**
 * The maximum number of scheduled events that one block processes, so that no block can be made
 * expensive. Further events are postponed to the following blocks, which is harmless.
 */
export const MAX_DUE_PER_BLOCK = 16

function compareEntries(a: AgendaEntry, b: AgendaEntry): number {
  return a.at - b.at || a.kind - b.kind || a.place - b.place
}

/** @returns whether the agenda can hold `entries` more entries */
export function hasAgendaCapacity(edit: StateEdit, entries: number): boolean {
  return edit.view.social.agenda.length + entries <= MAX_AGENDA
}

export function schedule(edit: StateEdit, entry: AgendaEntry): void {
  const { agenda } = edit.view.social
  const at = (position: number): AgendaEntry => agenda.getReadonly(position).toValue()
  let position = agenda.length
  agenda.push(AgendaEntry.toViewDU(entry))
  while (position > 0) {
    const parent = (position - 1) >>> 1
    if (compareEntries(at(parent), entry) <= 0) break
    agenda.set(position, AgendaEntry.toViewDU(at(parent)))
    position = parent
  }
  agenda.set(position, AgendaEntry.toViewDU(entry))
}

/** Removes and returns the earliest entry, or returns null if no entry is due at `height`. */
export function popDueEntry(edit: StateEdit, height: number): AgendaEntry | null {
  const { agenda } = edit.view.social
  if (agenda.length === 0) return null
  const first = agenda.getReadonly(0).toValue()
  if (first.at > height) return null
  const last = agenda.getReadonly(agenda.length - 1).toValue()
  edit.view.social.agenda = agenda.sliceTo(agenda.length - 2)
  if (edit.view.social.agenda.length > 0) siftDown(edit, last)
  return first
}

/** Puts `entry` at the root of the heap and moves it down until the heap order is restored. */
function siftDown(edit: StateEdit, entry: AgendaEntry): void {
  const { agenda } = edit.view.social
  const at = (position: number): AgendaEntry => agenda.getReadonly(position).toValue()
  let position = 0
  for (let child = 1; child < agenda.length; child = 2 * position + 1) {
    if (child + 1 < agenda.length && compareEntries(at(child + 1), at(child)) < 0) child++
    if (compareEntries(entry, at(child)) <= 0) break
    agenda.set(position, AgendaEntry.toViewDU(at(child)))
    position = child
  }
  agenda.set(position, AgendaEntry.toViewDU(entry))
}
