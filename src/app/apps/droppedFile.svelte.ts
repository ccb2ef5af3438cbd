/** Lets the user drop an HTML file on any screen. The Apps screen, which loads later, reads it. */
import type { Router } from '../session/navigation/router.svelte.ts'
import { appHref, TRIAL_ID } from '../session/navigation/routes.ts'

export const dropped = $state<{ file: File | null }>({ file: null })

/** Handles `dragover` and `drop`. The Apps screen takes a file of any type, so that it can say what is wrong. */
export function acceptAppDrop(event: DragEvent, router: Router): void {
  const item = [...(event.dataTransfer?.items ?? [])].find(({ kind }) => kind === 'file')
  if (item === undefined || event.defaultPrevented) return
  if (item.type !== 'text/html' && router.route.screen !== 'apps') return
  event.preventDefault()
  if (event.type !== 'drop') return
  dropped.file = item.getAsFile()
  router.go(appHref(TRIAL_ID))
}
