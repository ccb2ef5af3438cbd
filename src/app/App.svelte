<script lang="ts">
  import { onMount, tick, untrack } from 'svelte'
  import type { EventView } from '#shared/views/events'
  import { LOAD_FAILURE_EVENT } from '#shared/workers/client'
  import { webAssemblyProblem } from '#shared/workers/webAssembly'
  import { commonText } from './i18n/index.ts'
  import { provideApp, type App, type Overlay } from './session/appContext.ts'
  import { updateTitleAndFavicon } from './shell/titleAndFavicon.ts'
  import { isCutOff } from './room/nodeCondition.ts'
  import { onShortcut } from './shell/shortcuts.ts'
  import { shouldAnnounce } from './room/live/feedEvents.ts'
  import { Announcer } from './session/announcer.svelte.ts'
  import { PageClock } from './session/pageClock.svelte.ts'
  import { Router } from './session/navigation/router.svelte.ts'
  import type { Session } from './session/session.svelte.ts'
  import Dialog from './ui/Dialog.svelte'
  import Brand from './shell/Brand.svelte'
  import Nav from './shell/Nav.svelte'
  import ScreenBoundary from './ui/ScreenBoundary.svelte'
  import SectionTabs from './shell/SectionTabs.svelte'
  import StatusBar from './shell/StatusBar.svelte'
  import ThemeButton from './shell/ThemeButton.svelte'
  import Toast from './shell/Toast.svelte'
  import { appView } from './session/appView.svelte.ts'
  import { acceptAppDrop } from './apps/droppedFile.svelte.ts'
  import { expectsClass, openClass } from './session/openClass.svelte.ts'
  import { classCardSpace } from './class/classCardSpace.svelte.ts'
  import LiveScreen from './room/live/LiveScreen.svelte'
  import JoinPanel from './room/joining/JoinPanel.svelte'
  import RejoinCard from './room/joining/RejoinCard.svelte'
  import { provideOtherParts } from './room/otherParts.ts'
  import type OtherRoomsPart from './rooms/OtherRooms.svelte'
  import { pageServer } from './rooms/pageAddress.ts'
  import FailedPart from './ui/FailedPart.svelte'
  import LoadFailureNotice from './shell/LoadFailureNotice.svelte'
  import { prefetchLazyModules } from './offline/prefetch.ts'
  import { LAZY_COMPONENTS } from './shell/lazyComponents.ts'
  import { SCREEN_LOADERS } from './shell/screenTable.ts'
  import { HELP_ICON, ROOMS_ICON, sectionOf } from './session/navigation/sections.ts'
  import { LOAD_RETRY_EVENT, retryFailedLoads } from './session/serverReturn.ts'
  import { thisRoom } from './session/thisRoom.svelte.ts'
  import { whenLoaded } from './session/lazyLoading.ts'

  interface Props {
    session: Session
    /** The field for a class's code, if it has been loaded so as to be in the first paint. */
    otherRoomsPart?: { default: typeof OtherRoomsPart } | null
  }
  /** The application shell: the header, banners, current screen, toast and open dialog. */
  let { session, otherRoomsPart }: Props = $props()

  /** Dialogs that are loaded lazily, when the user first opens them. */
  const DIALOGS = {
    help: () => import('./shell/HelpDialog.svelte'),
    invite: () => import('./room/joining/InviteDialog.svelte'),
    family: () => import('./room/joining/FamilyDialog.svelte'),
    admit: () => import('./room/joining/AdmitDialog.svelte'),
    forceRestart: () => import('./room/joining/ForceRestartDialog.svelte'),
    newRoom: () => import('./room/joining/NewRoomDialog.svelte'),
    why: () => import('./room/why/WhyPanel.svelte')
  }
  const overlay: Overlay = $state({ open: null, question: null, loadFailures: 0 })
  // The session lives as long as the page, so the initial value of this prop never changes.
  // svelte-ignore state_referenced_locally
  const app: App = { session, router: new Router(), announcer: new Announcer(), clock: new PageClock(), overlay }
  provideApp(app)
  provideOtherParts(LAZY_COMPONENTS)
  const route = $derived(app.router.route)
  /**
   * Changes only when the route names a different screen, so navigating from one block to another
   * does not remount the screen.
   */
  const screen = $derived(route.screen as keyof typeof SCREEN_LOADERS)
  /** Whether the user is in Learn or Lab, where the room's events would only interrupt. */
  const isStudying = $derived(['learn', 'lab'].includes(sectionOf(route)?.name ?? ''))
  /** Whether this is the server's front page. A student of its own class has already arrived. */
  const offersOtherRooms = $derived(
    route.screen === 'now' &&
      thisRoom.info?.name === null &&
      thisRoom.leadsToOthers &&
      !(session.live && expectsClass())
  )
  const wasmProblem = webAssemblyProblem()
  let main: HTMLElement
  let hasNavigated = false

  /**
   * Moves the focus to the heading after navigation, so that a screen reader announces the new
   * screen.
   */
  const focusHeading = (within: HTMLElement) => within.querySelector('h1')?.focus({ preventScroll: true })
  const focusAfterNavigation = (element: HTMLElement) => {
    if (hasNavigated) focusHeading(element)
  }

  function announceEvents(events: readonly EventView[]) {
    if (isStudying || isCutOff(session.node.peers)) return
    // A toast would cover a part of the application.
    if (route.screen === 'apps') return
    // The testnet's summary knows the faults that one node's events can only guess at.
    if (route.screen === 'testnet' && session.settings.isInTestnet) return
    const showsAlliances = ['now', 'alliances', 'agent'].includes(route.screen)
    for (const event of events)
      if (shouldAnnounce(event, Date.now()))
        app.announcer.announce(event.text, {
          isOnScreen: event.kind === 'seat' ? route.screen === 'now' : showsAlliances && event.kind === 'social'
        })
  }

  const undoFailure = () => (overlay.loadFailures = Math.max(0, overlay.loadFailures - 1))

  onMount(() => {
    const onLoadFailure = () => overlay.loadFailures++
    addEventListener(LOAD_FAILURE_EVENT, onLoadFailure)
    addEventListener(LOAD_RETRY_EVENT, undoFailure)
    const stops = [
      app.router.start(() => {
        hasNavigated = true
        overlay.loadFailures = 0
        retryFailedLoads()
        app.announcer.dismiss()
        void tick().then(() => focusHeading(main))
      }),
      app.clock.start(),
      session.tab.onUpdate(({ events }) => announceEvents(events)),
      () => removeEventListener(LOAD_FAILURE_EVENT, onLoadFailure),
      () => removeEventListener(LOAD_RETRY_EVENT, undoFailure)
    ]
    return () => stops.forEach(stop => stop())
  })
  // A tab that was opened in the background never receives a `visibilitychange` event for being
  // hidden.
  $effect(() => {
    if (session.live && document.hidden) void session.setVisible(false)
  })
  // The testnet's nodes run whichever screen is shown.
  $effect(() => {
    if (session.settings.isInTestnet) void LAZY_COMPONENTS.testnet().then(({ openTestnet }) => openTestnet(session))
  })
  const notice = $derived.by(() => {
    const { tab, settings } = session
    if (tab.isUnresponsive) return 'unresponsive'
    return tab.divergence ?? (session.live && settings.earlier !== null ? 'earlier' : null)
  })
  const reservesClassCard = $derived(session.live && classCardSpace.isAwaited && appView.title === null)
  const hasFinalBlock = $derived(session.live && (session.node.status?.finalHeight ?? 0) > 0)
  $effect(() => {
    // The user did not request these modules, so a failure must not show the banner.
    if (hasFinalBlock) void untrack(() => prefetchLazyModules(DIALOGS, undoFailure))
  })
  $effect(() => {
    app.announcer.paused = !session.settings.announcements
  })
  $effect(() =>
    updateTitleAndFavicon(
      document,
      session.live ? session.view.status : null,
      session.view.avatarOf(session.view.status?.publicKey ?? '')
    )
  )
</script>

<svelte:document
  onkeydown={event => onShortcut(event, app)}
  onvisibilitychange={() => session.setVisible(!document.hidden)}
/>
<svelte:window
  ondragover={event => acceptAppDrop(event, app.router)}
  ondrop={event => acceptAppDrop(event, app.router)}
  onpagehide={event => (event.persisted ? session.tab.suspend() : void session.tab.leave())}
  onpageshow={event => {
    if (event.persisted) void session.tab.resume()
  }}
/>

{#snippet icon(path: string)}
  <svg viewBox="0 0 24 24" width="20" height="20" aria-hidden="true">
    <path d={path} fill="none" stroke="currentColor" stroke-width="1.8" stroke-linecap="round" />
  </svg>
{/snippet}
{#snippet otherRooms(isFolded: boolean)}
  {#await otherRoomsPart ?? whenLoaded(import('./rooms/OtherRooms.svelte')) then { default: OtherRooms }}
    <OtherRooms {isFolded} />
  {/await}
{/snippet}

<a class="skip" href="#main" onclick={event => (event.preventDefault(), main.focus())}>{commonText.skip}</a>
<header class="head">
  <div class="bar">
    <Brand title={thisRoom.info?.title} />
    <Nav />
    {#if thisRoom.leadsToOthers}
      <a
        class="button plain icon"
        href="{pageServer().href}#/rooms"
        aria-label={commonText.nav.rooms}
        title={commonText.nav.rooms}
      >
        {@render icon(ROOMS_ICON)}
      </a>
    {/if}
    <button
      class="button plain icon"
      type="button"
      onclick={() => (overlay.open = 'help')}
      aria-haspopup="dialog"
      aria-label={commonText.nav.help}
      title={commonText.nav.help}
    >
      {@render icon(HELP_ICON)}
    </button>
    <ThemeButton />
  </div>
  <div class="title">
    <SectionTabs />
    {#if wasmProblem === null}<StatusBar />{/if}
  </div>
</header>
<main class={['stack', 'far', appView.title !== null && 'with-app']} id="main" tabindex="-1" bind:this={main}>
  <!--
    Show one banner at a time. The notice that this tab's node is silent or has diverged takes priority.
  -->
  {#if overlay.loadFailures > 0 && !notice}
    <LoadFailureNotice />
  {/if}
  {#if notice}
    <RejoinCard why={notice} />
  {/if}
  {#if session.tab.transactions.resubmission !== null}
    {#await whenLoaded(import('./room/joining/ResubmissionCard.svelte')) then { default: Resubmission }}
      <Resubmission />
    {/await}
  {/if}
  {#if reservesClassCard}<div class="card" style:height="{classCardSpace.reserved}px"></div>{/if}
  {#if session.live && session.tab.isWatcher}
    {#await whenLoaded(import('./room/joining/WatcherNotice.svelte')) then { default: WatcherNotice }}
      <WatcherNotice />
    {/await}
  {:else if session.live}
    {#await whenLoaded(LAZY_COMPONENTS.notices()) then { default: Notices }}<Notices />{/await}
  {/if}
  {#if route.screen === 'now' && session.live && session.tab.role.isLightForSize && !notice}
    {#await whenLoaded(import('./room/node/LargeRoomNotice.svelte')) then { default: LargeRoom }}<LargeRoom />{/await}
  {/if}
  {#if offersOtherRooms && !expectsClass()}{@render otherRooms(false)}{/if}
  <ScreenBoundary place={route}>
    {#if wasmProblem !== null && route.screen !== 'learn' && route.screen !== 'check'}
      {#await whenLoaded(import('./shell/NoWebAssemblyScreen.svelte')) then { default: NoWebAssembly }}
        <NoWebAssembly problem={wasmProblem} />
      {/await}
    {:else if session.tab.isRestarting && ['now', 'chain', 'block'].includes(route.screen)}
      <h1 class="visually-hidden" tabindex="-1">{commonText.nav.sections.room}</h1>
      <JoinPanel />
    {:else if route.screen === 'now' && !session.live && expectsClass()}
      {#await import('./class/joining/JoinClassScreen.svelte') then { default: JoinClass }}
        <JoinClass board={openClass.board} />
      {:catch}
        <LiveScreen />
      {/await}
    {:else if route.screen === 'now'}
      <LiveScreen />
    {:else if route.screen === 'unknown'}
      <h1 tabindex="-1">{commonText.notFound.heading}</h1>
      <p>{route.reason === 'bad-room-link' ? commonText.badRoomLink : commonText.notFound.text(route.path)}</p>
      <p><a class="button" href="#/">{commonText.notFound.back}</a></p>
    {:else}
      {#await SCREEN_LOADERS[screen]()}
        <p class="muted">{commonText.loadingScreen}</p>
      {:then { default: Screen }}
        <div class="screen" {@attach focusAfterNavigation}>
          <!--
          SCREEN_LOADERS guarantees that the screen matches the route, which the type checker cannot
          see.
        -->
          <Screen route={route as never} />
        </div>
      {:catch}
        <FailedPart isScreen />
      {/await}
    {/if}
  </ScreenBoundary>
  {#if offersOtherRooms && expectsClass()}{@render otherRooms(true)}{/if}
  {#if session.live && session.view.status?.role === 'light' && !session.tab.isWatcher}
    {#await whenLoaded(import('./room/node/LightNodeCard.svelte')) then { default: LightNote }}<LightNote />{/await}
  {/if}
</main>

<Toast />
{#if overlay.open !== null}
  {#await DIALOGS[overlay.open]() then { default: Opened }}
    <Opened onclose={() => (overlay.open = null)} />
  {:catch}
    <Dialog title={commonText.failed} onclose={() => (overlay.open = null)}>
      <LoadFailureNotice />
    </Dialog>
  {/await}
{/if}

<style>
  .skip {
    position: absolute;
    top: 0;
    z-index: 10;
    padding: var(--gap-3);
    background: var(--card);
    translate: 0 -200%;
  }
  .skip:focus {
    translate: 0;
  }
  .head {
    border-bottom: 1px solid var(--line);
    background: var(--card);
  }
  .bar {
    display: flex;
    align-items: center;
    gap: var(--gap-4);
    max-width: var(--page);
    margin-inline: auto;
    padding: var(--gap-2) var(--gap-4) 0;
  }
  .bar > :global(.icon) {
    flex: none;
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--gap-5);
    max-width: var(--page);
    margin-inline: auto;
    padding-inline: var(--gap-4);
  }
  main {
    max-width: var(--page);
    margin-inline: auto;
    padding: var(--gap-4) var(--gap-4) var(--gap-6);
  }
  .screen {
    display: contents;
  }
  main:focus {
    outline: none;
  }
  /* The status does not fit beside the tabs, so it goes above them. */
  @media (max-width: 899px) {
    .title {
      flex-flow: column-reverse;
      align-items: stretch;
    }
  }
  @media (max-width: 719px) {
    .bar {
      gap: 0;
      padding: 0 var(--gap-1) 0 var(--gap-3);
    }
    .title {
      padding-inline: var(--gap-3);
    }
    main {
      padding: var(--gap-4) var(--gap-3) calc(6.5rem + env(safe-area-inset-bottom));
    }
  }
  /* A running application takes the rest of the window. A swipe must neither scroll the page nor reload it. */
  :global(html:has(main.with-app)) {
    overflow: hidden;
    overscroll-behavior: none;
  }
  :global(body:has(> main.with-app)) {
    display: flex;
    flex-direction: column;
    height: 100dvh;
    padding-block: env(safe-area-inset-top) env(safe-area-inset-bottom);
  }
  main.with-app {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    overflow-y: auto;
    width: 100%;
    padding: var(--gap-3) var(--gap-4);
  }
  @media (max-width: 719px), (max-height: 499px) {
    .head:has(+ .with-app) {
      display: none;
    }
    main.with-app {
      padding: 0;
    }
  }
</style>
