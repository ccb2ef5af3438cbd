/** Tells an edit of an application, which continues its game, from another application. */
import type { AppFile } from '#shared/apps/apps'
import { readTitle } from '#shared/apps/appTitle'

/** A file without a title has its name instead. An edit rarely changes how a title is spelt, so entities stay. */
const titleOf = (file: AppFile): string => readTitle(file, html => html)

export const isSameApplication = (a: AppFile, b: AppFile): boolean =>
  a.fileName === b.fileName || titleOf(a) === titleOf(b)
