<script lang="ts">
  import { onDestroy } from 'svelte'
  import { t } from '../../i18n'
  import { provideApp, useApp } from '../../shell/appContext'
  import { familyText } from '../../ui/familyText'
  import { firstHalfSize, simulatedNodes } from '../live/ringLayout'
  import { createPracticeSession } from './practiceSession'
  import { quorumSummary } from './quorumSummary'
  import { simulationQuery } from '../../session/simulation/simState.svelte'
  import FaultButtons from './FaultButtons.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'
  import FamilyChoice from '../../ui/FamilyChoice.svelte'
  import EventFeed from '../live/EventFeed.svelte'
  import RoomOverview from '../live/RoomOverview.svelte'

  /**
   * The practice room: a simulation in which the user can try other rules and inject faults without
   * affecting the real room.
   */
  const app = useApp()
  const { session } = app
  provideApp({ ...app, session: createPracticeSession(session) })

  const { simulation } = session
  const nodes = $derived(simulatedNodes(session.sim.nodes, session.sim.agents))
  const firstHalfCount = $derived(session.sim.split ? firstHalfSize(nodes.length) : null)
  const summary = $derived(nodes.length === 0 ? null : quorumSummary(nodes, firstHalfCount))
  const family = $derived(familyText(simulation.rules))
  const seed = $derived(session.sim.seed.toString(16))
  const seedLink = () => `${location.origin}${location.pathname}${simulationQuery(session.sim.seed, simulation.rules)}`

  // A tab closes its simulation when it becomes a node, so this screen has to reopen it.
  $effect(() => {
    if (session.tab.phase !== 'starting') void simulation.open()
  })
  onDestroy(() => {
    if (!session.live) return
    if (app.router.route.screen === 'block') void simulation.setVisible(false)
    else simulation.close()
  })
</script>

<RoomOverview {nodes} showsMessages {firstHalfCount}>
  {#snippet heading()}
    <h1 tabindex="-1">{t.experiment.heading}</h1>
    <p class="muted lead">{t.experiment.lead}</p>
    <p class={['quorum', summary?.hasQuorum === false && 'halted']} aria-live="polite">{summary?.text}</p>
  {/snippet}
  {#snippet actions()}<FaultButtons />{/snippet}
</RoomOverview>
{#if simulation.failure !== null}<p class="card" role="alert">{t.experiment.failed(simulation.failure)}</p>{/if}
<section class="card stack wide" aria-label={t.experiment.rules}>
  <h2>{t.experiment.rules}</h2>
  <FamilyChoice
    families={session.sim.status?.room.families ?? []}
    rules={simulation.rules}
    onchoose={rules => void simulation.changeRules(rules)}
  />
  <p>{t.now.lead(family.rule)}</p>
  <p class="muted small seed">
    {t.now.simSeed} <code>{seed}</code>
    <CopyButton text={seedLink} what={t.now.copySeed} />
  </p>
</section>
<EventFeed view={session.sim} />
{#if session.live}{#await import('../classroom/RealRoomCard.svelte') then { default: RealRoom }}<RealRoom
    />{/await}{/if}

<style>
  /* Reserve two lines, so that the buttons stay in place when the sentence changes. */
  .quorum {
    min-height: 2lh;
    font-weight: 600;
  }
  .halted {
    color: var(--warn);
  }
  .seed {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  @media (max-width: 479px) {
    .lead,
    .quorum {
      font-size: 0.875rem;
      line-height: 1.3;
    }
  }
</style>
