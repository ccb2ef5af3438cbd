import { untrack } from 'svelte'
import type { ClassBoard } from '#bridge/classroom/classroom'
import type { Router } from '#app/shell/router.svelte.js'
import { appHref } from '#app/shell/routes'

const isAppOpen = ({ route }: Router, id: string | undefined): boolean => route.screen === 'apps' && route.id === id

/**
 * Opens the application that the teacher shows, and closes it afterwards. In between, the student may go elsewhere.
 * @param readBoard returns null while the page has no contact with the class, which changes nothing
 */
export function followShownApp(router: Router, readBoard: () => ClassBoard | null): void {
  let shownId: string | undefined
  let questionId: number | undefined

  function follow({ app, question }: ClassBoard): void {
    const wasOpen = isAppOpen(router, shownId)
    if (app !== undefined && app.id !== shownId) router.go(appHref(app.id))
    else if (app === undefined && wasOpen) router.go('#/')
    // A question appears above the list or a trial, where a student who has scrolled down would miss it.
    if (question !== null && question.id !== questionId && router.route.screen === 'apps') scrollTo(0, 0)
    shownId = app?.id
    questionId = question?.id
  }

  $effect(() => {
    const board = readBoard()
    if (board !== null) untrack(() => follow(board))
  })
}
