<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity'
  import { roomInPath } from '#shared/rooms/roomInPath'
  import { commonText } from '../../i18n/index.ts'
  import { useApp } from '../../session/appContext.ts'
  import { pageFolder } from '../../session/browserStorage.ts'
  import { isHall, liveNodes, simulatedNodes } from './ringLayout.ts'
  import { LAZY_PARTS } from './lazyParts.ts'
  import { repairHash } from '../../session/navigation/repairHash.ts'
  import { HAND_PLAY_HREF } from '../../session/navigation/routes.ts'
  import { TAB_HREFS } from '../../session/navigation/sections.ts'
  import { wasServedToClass } from '../../session/declaredServer.ts'
  import { DEFAULT_SIMULATION } from '../../session/simulation/simState.svelte.ts'
  import { whenLoaded } from '../../session/lazyLoading.ts'
  import { thisRoom } from '../../session/thisRoom.svelte.ts'
  import { hasBacking } from '../backing/hasBacking.ts'
  import { joinUnderChosenName } from '../joining/chosenName.svelte.ts'
  import JoinPanel from '../joining/JoinPanel.svelte'
  import BlockStrip from './BlockStrip.svelte'
  import Headline from './Headline.svelte'
  import Ring from './Ring.svelte'

  /**
   * The Live screen: a headline, the chain and the ring, the next step, and the room's activity.
   * Until the tab joins a room, it is the front page, which shows a simulation in the same layout.
   */
  const { session, router, overlay } = useApp()

  const view = $derived(session.view)
  const inTab = $derived(session.tab.extras?.list.flatMap(extra => extra.view.status?.publicKey ?? []) ?? [])
  /** A watcher has no agent, and so no place on the ring. */
  const hasPlace = ({ mine }: { mine: boolean }) => !mine || !session.tab.isWatcher
  const nodes = $derived(
    session.live
      ? liveNodes(view.agents, view.peers, view.status, { servers: view.servers, inTab }).filter(hasPlace)
      : simulatedNodes(session.sim.nodes, view.agents)
  )
  const hasCommittee = $derived(session.live && isHall(view.status))
  let loaded = $state.raw<Awaited<ReturnType<typeof LAZY_PARTS.liveParts>>>()
  const placement = $derived(session.live && loaded ? new loaded.RingPlacement() : undefined)
  const onRing = $derived(hasCommittee && placement ? placement.committeeOf(nodes) : nodes)
  let showsList = $state(false)
  let picked = $state<string | null>(null)
  const pickedNode = $derived(picked === null ? undefined : nodes.find(node => node.publicKey === picked))
  /** An agent that has left the ring has no dialog, but its offers are still on the Allies screen. */
  function onpick(publicKey: string) {
    if (nodes.some(node => node.publicKey === publicKey)) picked = publicKey
    else router.go('#/alliances')
  }

  const isShort = new MediaQuery('(max-height: 619px)')
  /** A visitor who has opened a room's own link has come to join it. */
  const isInvited = roomInPath(pageFolder()).name !== null
  /** A phone has no space below the simulation for a passphrase or a failure, and the shortest ones not even for a name. */
  const isStepFirst = $derived(!session.live && (isInvited || isShort.current || session.tab.phase === 'failed'))

  const isGoalsAddress = () => new URLSearchParams(repairHash(location.hash).query).get('open') === 'goals'
  let showsGoals = $derived(router.route.screen === 'now' && isGoalsAddress())
  function closeGoals() {
    showsGoals = false
    if (isGoalsAddress()) router.replace('#/')
    if (session.settings.guided) session.settings.change({ guided: false })
  }

  // Joining removes the form, which had the focus.
  let hadForm = false
  $effect(() => {
    if (session.live && hadForm && document.activeElement === document.body)
      document.querySelector('h1')?.focus({ preventScroll: true })
    hadForm = !session.live && (hadForm || session.tab.phase === 'simulation')
  })

  const Live = $derived(session.live ? loaded : undefined)
  const isBacked = $derived(hasBacking(view.status))
  const Backed = $derived(isBacked ? Live : undefined)
  $effect(() => {
    if (session.live) void LAZY_PARTS.liveParts().then(parts => (loaded = parts))
  })

  /** A class shares one Wi-Fi, so a student's page fetches the picture at some time after everyone has joined. */
  const STUDENT_PICTURE_MS = { from: 120_000, spread: 180_000 }
  const isStudent = $derived(wasServedToClass() && !session.settings.isInTestnet)
  const hasStatus = $derived(view.status !== null)
  let Family = $state.raw<Awaited<ReturnType<typeof LAZY_PARTS.familyPicture>>>()
  const picture = $derived(Family && new Family.LivePicture(view))
  $effect(() => {
    if (!hasStatus) return
    const dueAt = isStudent ? STUDENT_PICTURE_MS.from + Math.random() * STUDENT_PICTURE_MS.spread : 0
    const load = () => void LAZY_PARTS.familyPicture().then(parts => (Family = parts))
    const timer = setTimeout(load, dueAt - performance.now())
    return () => clearTimeout(timer)
  })
</script>

{#snippet face()}
  {#if Family && picture}<Family.DialFace {picture} />{/if}
{/snippet}

<div
  class={[
    'live-screen',
    { 'step-first': isStepFirst, backed: session.live && isBacked, explained: !isStudent && !isBacked }
  ]}
>
  <header>
    {#if session.live}
      <Headline describe={Backed?.backedHeadline} />
    {:else}
      <div class="pitch">
        <h1 class="first" tabindex="-1">{commonText.now.heading}</h1>
        <p class="lead muted">{commonText.now.lead(session.sim.nodes.length || DEFAULT_SIMULATION.nodes)}</p>
        <p class="starts">
          <a class="button primary" href={HAND_PLAY_HREF}>{commonText.now.toMatch}</a>
          <a class="button" href={TAB_HREFS.agent}>{commonText.now.toAgent}</a>
        </p>
      </div>
      {#if session.simulation.failure !== null}
        <p role="alert">{commonText.now.simFailed(session.simulation.failure)}</p>
      {/if}
    {/if}
  </header>
  <div class={['rule', { brief: hasCommittee }]}>
    {#if Family && picture}<Family.RuleLegend {picture} isBrief={hasCommittee} />{/if}
  </div>
  <div class="chain"><BlockStrip {view} outlineMine={session.live} /></div>
  <div class="beside">
    {#if session.live}
      {#if Backed && !session.tab.isWatcher}
        <div class="chance"><Backed.OwnChance isCompact /></div>
      {/if}
      <button class="button" type="button" aria-haspopup="dialog" onclick={() => (overlay.open = 'invite')}>
        {commonText.now.invite}
      </button>
    {:else}
      <Headline />
    {/if}
  </div>
  <div class="clock">
    <div class="frame">
      <Ring
        {view}
        nodes={onRing}
        isCommittee={hasCommittee}
        {placement}
        face={picture?.drawing.face ? face : undefined}
        captionOf={(publicKey, geometry) => picture?.captionOf(publicKey, geometry)}
        onpick={node => (picked = node.publicKey)}
        onjoin={session.tab.phase === 'simulation' ? () => void joinUnderChosenName(session) : null}
      >
        {#snippet lines(geometry)}
          {#if Live}
            {#if hasCommittee}<Live.SignerLines {geometry} />{/if}
            {#if Backed}<Backed.LoanArrows {geometry} />{/if}
            <Live.AllianceLines {geometry} />
          {/if}
          {#if Family && picture}<Family.RingBadges {picture} {geometry} nodes={onRing} />{/if}
        {/snippet}
        {#snippet mark({ publicKey }, isCrowd)}
          {#if Live}<Live.StanceMark {publicKey} {isCrowd} />{/if}
        {/snippet}
      </Ring>
    </div>
  </div>
  {#if Live && hasCommittee}
    <div class="crowd">
      <Live.WaitingCrowd {onpick} onlist={() => (showsList = true)} />
    </div>
  {/if}
  <div class="step">
    {#if Live}
      {#if !session.tab.isWatcher}<Live.NextStep {onpick} onlist={() => (showsGoals = true)} />{/if}
    {:else if session.tab.phase === 'simulation'}
      <section class="card play" aria-label={commonText.now.play}>
        <p>
          <strong><bdi>{thisRoom.info?.title ?? commonText.now.play}</bdi></strong>
          {commonText.now.joinNote}
          <span class="detail">{commonText.now.joinDetail}</span>
        </p>
        <JoinPanel />
        <a class="course" href={TAB_HREFS.course}>{commonText.now.toCourse}</a>
      </section>
    {:else}
      <JoinPanel />
    {/if}
  </div>
  <div class="side">
    {#if Live}
      <Live.ActivityList {onpick} onlist={() => (showsList = true)} />
    {:else if !session.live}
      {#await whenLoaded(LAZY_PARTS.otherWays()) then { default: OtherWays }}<OtherWays />{/await}
    {/if}
  </div>
</div>

{#if Live && showsList}<Live.NodeTable {nodes} {onpick} onclose={() => (showsList = false)} />{/if}
{#if pickedNode}
  {#await whenLoaded(LAZY_PARTS.nodeDialog()) then { default: NodeDialog }}
    <NodeDialog node={pickedNode} onclose={() => (picked = null)} />
  {/await}
{:else if showsGoals || session.settings.guided}
  {#await whenLoaded(LAZY_PARTS.goalsDialog()) then { default: GoalsDialog }}
    <GoalsDialog {onpick} onclose={closeGoals} />
  {/await}
{/if}

<style>
  /* On a phone, the newest block is above the clock, and a line runs down from it behind the dial. */
  .live-screen {
    display: grid;
    grid-template:
      'head head' auto
      'chain beside' auto
      'clock clock' minmax(12.5rem, 1fr)
      'step step' auto
      'side side' auto / calc(50% + 4.25rem) minmax(0, 1fr);
    gap: var(--gap-1) var(--gap-2);
  }
  /* Two lines are reserved, so that the layout does not shift when the headline changes. */
  header {
    grid-area: head;
    align-content: center;
    min-height: 2lh;
    font-size: clamp(1.1875rem, 0.75rem + 1.6vw, 2.125rem);
    line-height: 1.2;
  }
  header :global(h1) {
    font-size: inherit;
    letter-spacing: -0.02em;
  }
  .pitch {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 var(--gap-3);
  }
  .lead {
    grid-row: 2;
    margin-top: var(--gap-1);
    font-size: var(--step-0);
    line-height: 1.25;
  }
  /* The ring's box reaches into the header. */
  .starts {
    grid-area: 1 / 2 / 3;
    z-index: 1;
    display: flex;
    gap: var(--gap-2);
    font-size: var(--step-0);
  }
  @media (max-width: 719px) {
    .lead,
    .starts > :last-child {
      display: none;
    }
  }
  header [role='alert'] {
    font-size: var(--step-0);
  }
  .chain {
    grid-area: chain;
    position: relative;
    min-width: 0;
  }
  /* Fade out older blocks. A gradient overlay is cheaper to paint than a mask. */
  .chain::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 0;
    z-index: 1;
    width: 2rem;
    background: linear-gradient(90deg, var(--ground), transparent);
    pointer-events: none;
  }
  /* The rule arrives after the first paint, so its text must not size anything. */
  .rule {
    display: none;
    contain: size;
  }
  .beside {
    grid-area: beside;
    contain: size;
    align-content: center;
    font-size: 0.875rem;
    line-height: 1.3;
  }
  /* The ring's box lies over the newest block, which must still take clicks. */
  .clock {
    grid-area: clock;
    position: relative;
    pointer-events: none;
  }
  /* The path of the next block, from the clock to the end of the chain. */
  .chain:has(:global(a)) ~ .clock::before {
    content: '';
    position: absolute;
    inset: -10px auto 50% calc(50% - 1.5px);
    border-inline-end: 3px solid var(--edge);
  }
  .frame {
    container-type: size;
    position: absolute;
    inset: -1.25rem 0 0.5rem;
  }
  /* A phone has room for the waiting members only in the corners below the ring. */
  .crowd {
    grid-area: clock;
    z-index: 1;
    align-self: end;
    min-width: 0;
    pointer-events: none;
  }
  .step {
    grid-area: step;
  }
  .play {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-5);
    padding-block: var(--gap-3);
    border-color: var(--accent);
    line-height: 1.35;
  }
  .play > p {
    flex: 1 1 18rem;
    overflow-wrap: anywhere;
    font-size: 0.875rem;
  }
  .play strong {
    display: block;
    color: var(--accent);
    font-size: var(--step-1);
  }
  .side {
    grid-area: side;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  @media (max-width: 959px) {
    /*
     * This strut spans the rows from the headline to the next step, and is as high as the space between the
     * page's header and the navigation bar. The ring gets the height that the other rows leave.
     */
    .live-screen::before {
      content: '';
      grid-area: head / 1 / step / 1;
      height: min(100dvh - 8.5rem - var(--bottom-bar), 44rem);
      pointer-events: none;
    }
    .side {
      margin-top: var(--gap-1);
    }
  }
  /* The chance or the rule takes the place of the older blocks, so that the newest is between it and the button. */
  @media (min-width: 320px) and (max-width: 959px) {
    .backed .beside {
      display: contents;
    }
    .backed .beside > .button {
      grid-area: beside;
      place-self: center end;
    }
    .explained .rule {
      display: block;
      grid-area: chain;
      align-content: center;
      width: calc(100% - 8.875rem);
    }
    .chance {
      grid-area: chain;
      align-self: center;
      width: min(100% - 8.75rem, 9rem);
    }
    .explained .chain {
      margin-inline-start: calc(100% - 8.5rem);
    }
    .backed .chain {
      margin-inline-start: min(100% - 8.5rem, 9rem);
    }
    :is(.backed, .explained) .chain::before {
      content: none;
    }
    /* On a small ring, remarks that are not addressed to the user would cover the loans. */
    .backed .clock :global(.bubble:not(.personal)) {
      display: none;
    }
  }
  /* The simulation's headline is higher than a short phone's blocks, and extends into the corner beside the ring. */
  @media (max-width: 719px) and (max-height: 799px) {
    .beside:has(:global(section)) {
      align-content: start;
      padding-top: 6px;
    }
    .beside :global(section:has(strong)) {
      grid-template-rows: auto auto;
    }
  }
  /* A phone shows the other ways in only after scrolling, so the course gets a line here. */
  .course {
    display: none;
  }
  @media (max-width: 719px) {
    .course {
      display: block;
      flex-basis: 100%;
      margin-bottom: calc(-1 * var(--gap-2));
      padding-block: 0.375rem;
      font-weight: 650;
    }
    .detail {
      display: none;
    }
  }
  @media (max-width: 479px) {
    .play {
      row-gap: 0;
      padding: var(--gap-2) var(--gap-3);
      font-size: 0.875rem;
    }
    .play strong {
      display: inline;
      font-size: var(--step-0);
    }
    .play strong::after {
      content: ':';
    }
  }
  @media (max-width: 719px) {
    .step-first {
      grid-template-areas: 'head head' 'step step' 'chain beside' 'clock clock' 'side side';
      grid-template-rows: auto auto auto 16rem auto;
    }
    .step-first::before {
      content: none;
    }
    .step-first .step {
      margin-block: var(--gap-1) var(--gap-4);
    }
  }
  /* A large font leaves no room beside the newest block. */
  @media (max-width: 319px) {
    .live-screen {
      grid-template-areas: 'head head' 'chain .' 'clock clock' 'beside beside' 'step step' 'side side';
      grid-template-rows: auto auto minmax(12.5rem, 1fr);
    }
    .beside {
      contain: none;
    }
  }
  /* The chain is level with the centre of the clock and extends to the dial. */
  @media (min-width: 960px) {
    .live-screen {
      grid-template:
        'head head' auto
        'crowd clock' 1fr
        'chain clock' auto
        'beside clock' minmax(7rem, 1fr)
        'step step' auto
        'side side' auto / minmax(0, 1fr) 28rem;
      gap: 0;
    }
    .chain {
      margin-inline-end: -1.25rem;
    }
    .chain:has(:global(a)) ~ .clock::before {
      content: none;
    }
    .chain:has(:global(a))::after {
      content: '';
      position: absolute;
      inset: calc(50% - 1.5px) -10rem auto calc(100% - 6px);
      border-top: 3px solid var(--edge);
    }
    .beside {
      align-content: start;
      margin-top: var(--gap-4);
      font-size: var(--step-0);
    }
    .rule {
      display: block;
      grid-area: crowd;
      align-content: center;
    }
    .rule.brief {
      grid-area: beside;
      align-content: start;
      margin: var(--gap-4) 0 0 6rem;
    }
    .backed .rule.brief {
      margin-top: 5.25rem;
    }
    .crowd {
      grid-area: crowd;
      align-self: center;
      padding-block: var(--gap-2);
    }
    .clock {
      min-height: 23rem;
    }
    .frame {
      inset: 0 0 0.75rem;
    }
    .step,
    .side {
      margin-top: var(--gap-2);
    }
  }
  /* A laptop shows everything at once. The screen takes the height that the header and any banner leave. */
  @media (min-width: 1180px) {
    :global(main#main):has(> .live-screen) {
      display: flex;
      flex-direction: column;
      min-height: min(100dvh - 6.25rem, 50rem);
      padding-bottom: var(--gap-4);
    }
    .live-screen {
      flex: 1;
      grid-template:
        'head head side' auto
        'crowd clock side' 1fr
        'chain clock side' auto
        'beside clock side' 1fr
        'step step side' auto / minmax(0, 1fr) 28rem 23rem;
    }
    .side {
      margin: 0 0 0 var(--gap-5);
    }
  }
</style>
