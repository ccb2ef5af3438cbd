<script lang="ts">
  import { tick } from 'svelte'
  import { commonText } from '../i18n/index.ts'
  import { roomsPageText as text } from '../i18n/rooms/roomsPage.ts'
  import { heldSecret, takeView } from '../rooms/heldSecrets.ts'
  import NewRoomScreen from '../rooms/making/NewRoomScreen.svelte'
  import MyRoomsScreen from '../rooms/MyRoomsScreen.svelte'
  import { pageServer } from '../rooms/pageAddress.ts'
  import { ROOMS_HREFS } from '../rooms/roomsRoutes.ts'
  import { Announcer } from '../session/announcer.svelte.ts'
  import { provideApp } from '../session/appContext.ts'
  import { declaredServer } from '../session/declaredServer.ts'
  import { Router } from '../session/navigation/router.svelte.ts'
  import { pageKindOf } from '../session/navigation/pageKind.ts'
  import { PageClock } from '../session/pageClock.svelte.ts'
  import type { Session } from '../session/session.svelte.ts'
  import FailedPart from '../ui/FailedPart.svelte'
  import ScreenBoundary from '../ui/ScreenBoundary.svelte'
  import Brand from './Brand.svelte'
  import ThemeButton from './ThemeButton.svelte'
  import Toast from './Toast.svelte'

  /** The page for making and managing rooms. It never starts its session, so that it keeps no room awake. */
  let { session }: { session: Session } = $props()
  const server = pageServer()
  const hasServer = declaredServer().kind === 'own'
  /** Each navigation replaces the object, so that another link to the same view starts it again. */
  let visit = $state.raw({ view: takeView(server) })
  const { view } = $derived(visit)
  const isMine = $derived(view === 'mine' || view === 'deleted')
  let main: HTMLElement

  const overlay = { open: null, question: null, loadFailures: 0 }
  // svelte-ignore state_referenced_locally
  provideApp({ session, router: new Router(), announcer: new Announcer(), clock: new PageClock(), overlay })

  async function navigate() {
    if (pageKindOf(location.hash) !== 'rooms') return
    visit = { view: takeView(server) }
    await tick()
    main.querySelector('h1')?.focus()
  }
</script>

<svelte:window onhashchange={navigate} />
<svelte:head>
  <title>{text.heading} · {commonText.title}</title>
</svelte:head>

<header>
  <div class="bar">
    <Brand />
    {#key visit}
      <nav aria-label={text.heading}>
        <a href={ROOMS_HREFS.mine} aria-current={isMine ? 'page' : undefined}>{text.myRooms}</a>
        {#if heldSecret('operator', server) !== ''}
          <a href={ROOMS_HREFS.operator} aria-current={view === 'operator' ? 'page' : undefined}>{text.allRooms}</a>
        {/if}
      </nav>
    {/key}
    <ThemeButton />
  </div>
</header>
<main class="stack far" bind:this={main}>
  <ScreenBoundary place={visit}>
    {#key visit}
      {#if isMine}
        <MyRoomsScreen {hasServer} hasDeleted={view === 'deleted'} />
      {:else if !hasServer}
        <h1 tabindex="-1">{text.heading}</h1>
        <p>{text.noServer}</p>
      {:else if view === 'operator'}
        {#await import('../rooms/operator/OperatorScreen.svelte') then { default: OperatorScreen }}
          <OperatorScreen {server} />
        {:catch}
          <FailedPart isScreen />
        {/await}
      {:else}
        <NewRoomScreen isCopy={view === 'copy'} />
      {/if}
    {/key}
  </ScreenBoundary>
</main>
<Toast />

<style>
  header {
    border-bottom: 1px solid var(--line);
    background: var(--card);
  }
  .bar,
  main {
    max-width: var(--page);
    margin-inline: auto;
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    padding: var(--gap-1) var(--gap-2) var(--gap-1) var(--gap-4);
  }
  nav {
    display: flex;
  }
  nav a {
    align-content: center;
    min-height: var(--target);
    padding-inline: var(--gap-2);
    color: var(--muted);
    font-weight: 600;
    text-decoration: none;
  }
  nav a:hover,
  nav a[aria-current] {
    color: var(--text);
  }
  nav a[aria-current] {
    box-shadow: inset 0 -3px 0 var(--accent);
  }
  main {
    padding: var(--gap-5) var(--gap-4) var(--gap-6);
  }
  @media (max-width: 719px) {
    .bar {
      padding-inline: var(--gap-3) var(--gap-1);
    }
    nav {
      font-size: 0.875rem;
    }
    main {
      padding: var(--gap-4) var(--gap-3) var(--gap-6);
    }
  }
</style>
