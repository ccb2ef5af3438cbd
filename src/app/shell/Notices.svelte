<script lang="ts">
  import { onMount } from 'svelte'
  import { watchAgentResults } from '../features/agent/agentResults.svelte'
  import StudentPanel from '../features/classroom/student/StudentPanel.svelte'
  import { serverLink } from '../features/connection/serverLink.svelte'
  import { watchServerLink } from '../features/connection/watchServerLink'
  import { watchGoals } from '../features/goals/reachedGoals.svelte'
  import { quietenBotsInClass, resumePracticeNodes } from '../features/live/practiceNodes.svelte'
  import OutcomeAnnouncer from '../features/transactions/OutcomeAnnouncer.svelte'
  import { recallExtraNodesWhenPaused } from '../session/node/recallExtraNodes.svelte'
  import { useApp } from './appContext'
  import ConditionBanner from './ConditionBanner.svelte'

  /**
   * The notices shown on every screen while a node is running: the condition banner, the class
   * panel and the outcomes of the user's transactions.
   */
  let hidesBanner = $state(false)
  const { session, router } = useApp()
  /** The Testnet screen has its own summary, and a banner that comes and goes would move its table. */
  const hasOwnSummary = $derived(router.route.screen === 'testnet' && session.settings.isInTestnet)
  onMount(() => watchServerLink(session.tab))
  resumePracticeNodes(session)
  recallExtraNodesWhenPaused(session)
  quietenBotsInClass(session)
  watchGoals(session)
  watchAgentResults(session)
</script>

<!-- During an experiment, the class panel explains the effects instead of the banner. -->
{#if !hasOwnSummary && (!hidesBanner || serverLink.isIsolated)}<ConditionBanner />{/if}
<StudentPanel bind:hidesBanner />
<OutcomeAnnouncer />
