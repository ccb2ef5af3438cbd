<script lang="ts">
  import { t } from '../../i18n'
  import { liveText } from '../../i18n/live'
  import { useApp } from '../../shell/appContext'
  import { liveNodes, simulatedNodes } from './ringLayout'
  import { LAZY_COMPONENTS } from '../../shell/lazyComponents'
  import { DEFAULT_SIMULATION } from '../../session/simulation/simState.svelte'
  import { serverLink } from '../connection/serverLink.svelte'
  import EventFeed from './EventFeed.svelte'
  import JoinPanel from '../room/JoinPanel.svelte'
  import RoomOverview from './RoomOverview.svelte'
  import FirstSteps from './FirstSteps.svelte'
  import Headline from './Headline.svelte'
  import { countReachableNodes } from './headlineText'
  import Poll from './Poll.svelte'

  /**
   * The Live screen, which shows this tab's room. Until the tab joins a room, the screen shows a
   * simulation with an empty place that invites the user to join.
   */
  const { session, router } = useApp()

  const view = $derived(session.view)
  const inTab = $derived(session.tab.extras?.list.flatMap(extra => extra.view.status?.publicKey ?? []) ?? [])
  const nodes = $derived(
    session.live
      ? liveNodes(view.agents, view.peers, view.status, { servers: view.servers, inTab })
      : simulatedNodes(session.sim.nodes, view.agents)
  )
  let picked = $state<string | null>(null)
  /** An agent that has left the ring has no dialog, but its offers are still on the Alliances screen. */
  function onpick(publicKey: string) {
    if (nodes.some(node => node.publicKey === publicKey)) picked = publicKey
    else router.go('#/alliances')
  }

  let loaded = $state.raw<Awaited<ReturnType<typeof LAZY_COMPONENTS.liveParts>>>()
  const Live = $derived(session.live ? loaded : undefined)
  $effect(() => {
    if (session.live) void LAZY_COMPONENTS.liveParts().then(parts => (loaded = parts))
  })
</script>

{#snippet company()}
  {#await LAZY_COMPONENTS.companyOffer() then { default: CompanyOffer }}<CompanyOffer />{/await}
{/snippet}
{#snippet firstSteps()}
  {#if !serverLink.isIsolated || serverLink.problem === 'connecting'}<FirstSteps {view} />{/if}
{/snippet}

<RoomOverview
  {nodes}
  bind:picked
  below={session.live}
  onjoin={session.tab.phase === 'simulation' ? () => void session.tab.join() : null}
>
  {#snippet heading()}
    {#if session.live && view.status}
      <h1 class="live" tabindex="-1">
        <Headline {nodes} />
      </h1>
      <p class="muted">{liveText.lead(view.status.name, countReachableNodes(nodes, view.peers))}</p>
      {#if Live}<Live.RecentEventList />{/if}
      {#if session.settings.isInTestnet}<p hidden={session.settings.isInChaosRoom}>
          <a href="#/testnet">{t.now.inTestnet}</a>
        </p>
      {:else if session.tab.server && session.tab.server.networkId === null && session.tab.server.relays.length === 0}<p
          class="muted"
        >
          {t.start.noServer}
        </p>{/if}
      {#if !session.settings.isInChaosRoom}{@render company()}{/if}
    {:else}
      <h1 class="first" tabindex="-1">{t.now.heading(session.sim.nodes.length || DEFAULT_SIMULATION.nodes)}</h1>
      <p class="muted note">{t.now.joinNote}</p>
    {/if}
  {/snippet}
  {#snippet actions()}
    {#if session.live}{#if Live}<Live.LiveActions {nodes} {onpick} />{/if}{:else}<JoinPanel
        ><a class="button" href="#/lab/lessons">{t.now.course}</a></JoinPanel
      >{/if}
  {/snippet}
  {#snippet lines(geometry)}{#if Live}<Live.AllianceLines {geometry} />{/if}{/snippet}
  {#snippet mark({ publicKey }, isCrowd)}{#if Live}<Live.StanceMark {publicKey} {isCrowd} />{/if}{/snippet}
  {#if session.live}
    {#if Live && !session.settings.guided}<Live.NextGoal />{/if}
    {#if Live}<Live.PersuasionCard {onpick} />{/if}
    <!-- The chaos room's card stays, so above the ring it would push the game out of view. -->
    {#if session.settings.isInChaosRoom}{@render company()}{/if}
    <Poll />
    <!-- Once the user votes, the checklist has nothing left to ask for. -->
    {#if !view.status?.validator}{@render firstSteps()}{/if}
    {#if Live}<Live.RoomStory {onpick} />{/if}
    {#if view.status?.validator}{@render firstSteps()}{/if}
  {/if}
</RoomOverview>
{#if !session.live && session.simulation.failure !== null}<p class="card" role="alert">
    {t.now.simFailed(session.simulation.failure)}
  </p>{/if}
{#if !session.live}
  <div class="ways">
    <a href="#/experiment">{t.now.tryOut}</a>
    <a href="#/testnet">{t.now.testnet}</a>
    {#if !session.settings.guided}<a href="#/agent" onclick={() => session.settings.change({ guided: true })}
        >{t.now.guide}</a
      >{/if}
    {#await LAZY_COMPONENTS.classCodeForm() then { default: ClassCodeForm }}<ClassCodeForm />{/await}
  </div>
  <EventFeed {view} />
{/if}

<style>
  /*
   * Reserve two lines, so that the layout does not shift when the headline changes with each block.
   */
  .live {
    align-content: end;
    min-height: 2lh;
  }
  /* The offer of practice nodes takes the headline's second line, so that the ring stays in view. */
  @media (min-width: 960px) {
    h1.live:has(~ :global(section)) {
      min-height: 0;
      font-size: 1.75rem;
    }
  }
  h1.first {
    max-width: 15em;
    font-size: clamp(1.375rem, 0.75rem + 2.2vw, 2.5rem);
  }
  .note {
    max-width: 36rem;
  }
  @media (max-width: 479px) {
    h1.first {
      max-width: none;
    }
    .note {
      font-size: 0.875rem;
      line-height: 1.35;
    }
  }
  .ways {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-5);
  }
  .ways a {
    display: grid;
    align-content: center;
    min-height: var(--target);
    font-weight: 600;
  }
</style>
