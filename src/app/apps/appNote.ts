import { isExampleApp } from '#shared/apps/apps'
import type { AppSummary } from '#shared/apps/apps'
import { appText } from '../i18n/room/apps.ts'
import { exampleText } from '../i18n/room/examples.ts'
import type { Example } from '../room/joining/examples.ts'

/** Returns the line below an application's title, which says what it is or where it came from. */
export function appNote({ id, author }: AppSummary): string {
  if (isExampleApp(id)) return exampleText[id as Example].about
  return author === null ? appText.added : appText.by(author)
}
