/** Stores the halves that the teacher has arranged by hand, so that they survive a reload of this tab. */
import * as v from 'valibot'
import { parse } from '#shared/parse'
import { SIDES } from '#shared/classroom/halves'
import { browserStorage, loadJson, saveJson } from '#app/session/browserStorage'
import type { Plan } from './plannedHalves.ts'

const STORAGE_KEY = 'quorumble.class.halves'
const Entries = v.array(v.tuple([v.string(), v.picklist(SIDES)]))

export function loadArrangedHalves(): Plan | null {
  const stored = parse(Entries, loadJson(browserStorage('sessionStorage'), STORAGE_KEY))
  return stored.ok ? new Map(stored.value) : null
}

/** @param plan null forgets the stored halves */
export function storeArrangedHalves(plan: Plan | null): void {
  saveJson(browserStorage('sessionStorage'), STORAGE_KEY, plan && [...plan])
}
