<script lang="ts">
  import { untrack } from 'svelte'
  import { useApp } from '../../session/appContext.ts'
  import { watchPayments } from '../account/watchPayments.svelte.ts'
  import { appView } from '../../session/appView.svelte.ts'
  import { outcomeNotices } from './outcomeNotices.ts'

  /** Announces the outcomes of the user's transactions, and the payments to the user, on every screen. */
  const { session, announcer } = useApp()
  let visibilityState = $state(document.visibilityState)
  watchPayments(session, announcer)

  function isOnScreen(id: string): boolean {
    return [...document.querySelectorAll(`[role="status"][data-transaction="${id}"]`)].some(element => {
      const { top, bottom } = element.getBoundingClientRect()
      return element.closest('details:not([open])') === null && bottom > 0 && top < innerHeight
    })
  }

  $effect(() => {
    if (visibilityState === 'hidden') return
    const finished = session.tab.transactions.awaited.takeFinished(session.node.transactions)
    untrack(() => {
      for (const notice of outcomeNotices(finished, isOnScreen, appView.title !== null))
        announcer.announceOutcome(notice)
    })
  })
</script>

<svelte:document bind:visibilityState />
