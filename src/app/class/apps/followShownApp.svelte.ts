import { untrack } from 'svelte'
import type { ClassBoard } from '#shared/classroom/classroom'
import type { Router } from '#app/session/navigation/router.svelte.js'
import { appHref } from '#app/session/navigation/routes'

const isAppOpen = ({ route }: Router, id: string | undefined): boolean => route.screen === 'apps' && route.id === id

/**
 * Opens the application that the teacher shows, and closes it afterwards. In between, the student may go elsewhere.
 * @param readBoard returns null while the page has no contact with the class, which changes nothing
 */
export function followShownApp(router: Router, readBoard: () => ClassBoard | null): void {
  let shownId: string | undefined

  function follow({ app }: ClassBoard): void {
    const wasOpen = isAppOpen(router, shownId)
    if (app !== undefined && app.id !== shownId) router.go(appHref(app.id))
    else if (app === undefined && wasOpen) router.go('#/')
    shownId = app?.id
  }

  $effect(() => {
    const board = readBoard()
    if (board !== null) untrack(() => follow(board))
  })
}
