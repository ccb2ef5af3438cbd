<script lang="ts">
  import { onMount } from 'svelte'
  import { watchAgentResults } from '../room/agent/agentResults.svelte.ts'
  import { appView } from '../session/appView.svelte.ts'
  import { classCardSpace, rememberClassCardHeight } from '../class/classCardSpace.svelte.ts'
  import { Student } from '../class/student/student.svelte.ts'
  import StudentPanel from '../class/student/StudentPanel.svelte'
  import { serverLink } from '../room/connection/serverLink.svelte.ts'
  import { watchServerTrouble } from '../room/connection/serverTrouble.svelte.ts'
  import { watchServerLink } from '../room/connection/watchServerLink.ts'
  import { watchGoals } from '../room/goals/reachedGoals.svelte.ts'
  import { quietenBotsInClass, resumeBots } from '../room/live/bots.svelte.ts'
  import OutcomeAnnouncer from '../room/transactions/OutcomeAnnouncer.svelte'
  import { standInForClosedTabs } from '../session/node/standIns.ts'
  import { useApp } from '../session/appContext.ts'
  import ConditionBanner from './ConditionBanner.svelte'
  import NoticesOverApp from './NoticesOverApp.svelte'
  import { isPartOfStartUp } from './startUp.ts'
  import { watchCondition } from './watchCondition.svelte.ts'

  /**
   * The notices shown on every screen while a node is running: the condition banner, the class
   * panel and the outcomes of the user's transactions.
   */
  const app = useApp()
  const { session, router, clock } = app
  const student = new Student(app)
  const condition = watchCondition(app)
  /** The Testnet screen has its own summary, and a banner that comes and goes would move its table. */
  const hasOwnSummary = $derived(router.route.screen === 'testnet' && session.settings.isInTestnet)
  const showsBanner = $derived(!hasOwnSummary && (!student.explainsRoom || serverLink.isIsolated))
  $effect(() => {
    if (student.isInClass || student.client.hasAsked) classCardSpace.isAwaited = false
    if (student.client.hasAsked && student.me === null) rememberClassCardHeight(0)
  })
  const startedAt = clock.seconds
  let hasSettled = $state(false)
  $effect(() => {
    if (['fine', 'handed-over'].includes(condition.current.kind) && session.node.status?.isCurrent) hasSettled = true
  })
  const isStarting = $derived(!hasSettled && isPartOfStartUp(condition.current, clock.seconds - startedAt))
  onMount(() => watchServerLink(session.tab))
  watchServerTrouble(session.tab)
  resumeBots(session)
  onMount(() => standInForClosedTabs(session))
  quietenBotsInClass(session)
  watchGoals(session)
  watchAgentResults(session)
</script>

{#snippet notices()}
  <!-- A banner comes and goes by itself, so it is below the answers that it would move. -->
  <StudentPanel {student} />
  {#if showsBanner && (!isStarting || appView.showsNotices)}<ConditionBanner condition={condition.current} />{/if}
{/snippet}

{#if appView.title === null}
  {@render notices()}
{:else}
  <NoticesOverApp title={appView.title} {student} problem={showsBanner ? condition.current.kind : 'fine'}>
    {@render notices()}
  </NoticesOverApp>
{/if}
<OutcomeAnnouncer />
