/** Keeps the text of the question editor through a reload. Each tab has its own, and closing the tab removes the answers. */
import * as v from 'valibot'
import { OwnQuestion } from '#shared/classroom/classRequests'
import { parse } from '#shared/parse'
import { browserStorage, loadJson, saveJson } from '#app/session/browserStorage'

/** The saved questions from which an edit started. */
const Base = v.object({ revision: v.optional(v.string()), questions: v.array(OwnQuestion) })
export type Base = v.InferOutput<typeof Base>

const Unsaved = v.object({ text: v.string(), base: Base })
type Unsaved = v.InferOutput<typeof Unsaved>

const keyOf = (replaces: boolean): string => `quorumble.questions.${replaces ? 'edited' : 'new'}`

export function loadUnsaved(replaces: boolean): Unsaved | null {
  const stored = parse(Unsaved, loadJson(browserStorage('sessionStorage'), keyOf(replaces)))
  return stored.ok ? stored.value : null
}

/** @returns whether a reload will find it */
export const storeUnsaved = (replaces: boolean, unsaved: Unsaved | null): boolean =>
  saveJson(browserStorage('sessionStorage'), keyOf(replaces), unsaved)
