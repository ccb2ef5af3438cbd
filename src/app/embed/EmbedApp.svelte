<script lang="ts">
  import { tick } from 'svelte'
  import { LOAD_FAILURE_EVENT } from '#shared/workers/client'
  import { webAssemblyProblem } from '#shared/workers/webAssembly'
  import ScreenBoundary from '../ui/ScreenBoundary.svelte'
  import WayBack from '../ui/WayBack.svelte'
  import { commonText } from '../i18n/index.ts'
  import { frameText as text } from '../i18n/lab/embed.ts'
  import type { Session } from '../session/session.svelte.ts'
  import { Announcer } from '../session/announcer.svelte.ts'
  import { provideApp } from '../session/appContext.ts'
  import { PageClock } from '../session/pageClock.svelte.ts'
  import TabLinks from '../ui/TabLinks.svelte'
  import { mainPageUrl, provideFrame, type Frame } from '../session/navigation/frameContext.ts'
  import { whenLoaded } from '../session/lazyLoading.ts'
  import { FrameRouter } from './frameRouter.svelte.ts'

  /** The shell of the embedded view: the lab or a lesson, and a link to it on the main page. */
  let { session }: { session: Session } = $props()

  const router = new FrameRouter()
  const announcer = new Announcer()
  const frame: Frame = $state({ runHash: null })
  provideFrame(frame)
  // The session lives as long as the page, so the initial value of this prop never changes.
  // svelte-ignore state_referenced_locally
  provideApp({
    session,
    router,
    announcer,
    clock: new PageClock(),
    overlay: { open: null, question: null, loadFailures: 0 }
  })

  const wasmProblem = webAssemblyProblem()
  const labScreen = import('../shell/LabScreen.svelte')
  /** The replay of a real room is part of the lab, but it needs a node. */
  const isLab = $derived(router.route.screen === 'lab' && router.route.path !== 'room')
  const TABS = [
    { href: '#/lab', text: commonText.nav.tabs.simulator },
    { href: '#/lab/workbench', text: commonText.nav.tabs.workbench },
    { href: '#/lab/lessons', text: commonText.nav.tabs.course }
  ]
  /** The index of the current tab. A single lesson, level or task has no tabs, which keeps a slide plain. */
  const tab = $derived.by(() => {
    const [page = ''] = router.route.screen === 'lab' ? router.route.path.split('/') : []
    if (!isLab || ['lesson', 'level', 'exercise', 'assignment'].includes(page)) return null
    return ['lessons', 'levels'].includes(page) ? 2 : page === 'workbench' ? 1 : 0
  })
  const newTabUrl = $derived(mainPageUrl(frame.runHash ?? router.hash))
  let hasLoadFailure = $state(false)
  let main: HTMLElement

  /** Called only for a user's action inside the frame, so the host page never loses the focus. */
  async function showNewScreen() {
    await tick()
    scrollTo(0, 0)
    main.querySelector('h1')?.focus({ preventScroll: true })
  }

  function followLink(event: MouseEvent) {
    const href = (event.target as Element).closest('a')?.getAttribute('href')
    if (!href?.startsWith('#') || event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    router.go(href)
    void showNewScreen()
  }

  function goBack() {
    router.back()
    void showNewScreen()
  }

  $effect(() => {
    const onLoadFailure = () => (hasLoadFailure = true)
    addEventListener(LOAD_FAILURE_EVENT, onLoadFailure)
    return () => removeEventListener(LOAD_FAILURE_EVENT, onLoadFailure)
  })
</script>

<svelte:window onhashchange={() => router.followUrl()} onclick={followLink} />

<header class="head small">
  {#if router.canGoBack}<button class="link" type="button" onclick={goBack}>‹ {text.back}</button>{/if}
  <b translate="no">{commonText.title}</b>
  {#if tab !== null}
    <TabLinks label={commonText.nav.sections.lab} places={TABS.map((place, i) => ({ ...place, isHere: i === tab }))} />
  {/if}
  {#if isLab}<a href={newTabUrl} target="_blank" rel="noopener">{text.newTab}</a>{/if}
</header>
<main class="stack wide" bind:this={main}>
  {#if hasLoadFailure}
    <div class="caution flow apart">
      <p role="alert">{text.loadFailed}</p>
      <button class="button" type="button" onclick={() => location.reload()}>{text.reload}</button>
    </div>
  {/if}
  {#if !isLab}
    <WayBack />
    <h1 tabindex="-1">{text.ownTab.heading}</h1>
    <p>{text.ownTab.text}</p>
    <div class="actions">
      <a class="button primary" href={newTabUrl} target="_blank" rel="noopener">{text.newTab}</a>
      <a class="button" href="#/lab">{text.ownTab.lab}</a>
      <a class="button" href="#/lab/lessons">{text.ownTab.lessons}</a>
    </div>
  {:else if wasmProblem !== null}
    {#await whenLoaded(import('../shell/NoWebAssemblyScreen.svelte')) then { default: NoWebAssembly }}
      <NoWebAssembly problem={wasmProblem} />
    {/await}
  {:else}
    <ScreenBoundary place={router.route}>
      {#await labScreen}
        <p class="muted">{commonText.loadingScreen}</p>
      {:then { default: LabScreen }}
        <!-- `isLab` guarantees that this is a lab route, which the type checker cannot see. -->
        <LabScreen route={router.route as never} />
      {:catch}
        <h1 tabindex="-1">{commonText.screenFailed}</h1>
      {/await}
    </ScreenBoundary>
  {/if}
</main>
<div class={['toast', announcer.text !== '' && 'shown']} role="status">{announcer.text}</div>

<style>
  header {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 0 var(--gap-4);
    min-height: 33px;
    padding-inline: var(--gap-4);
    border-bottom: 1px solid var(--line);
    background: var(--card);
    line-height: 24px;
  }
  header > a {
    margin-inline-start: auto;
  }
  main {
    max-width: var(--page);
    margin-inline: auto;
    padding: var(--gap-3) var(--gap-4);
  }
  .toast {
    position: fixed;
    inset: auto var(--gap-4) var(--gap-4);
    z-index: 6;
    width: fit-content;
    margin-inline: auto;
    border-radius: 1.5rem;
    background: var(--text);
    color: var(--ground);
    pointer-events: none;
  }
  .toast.shown {
    padding: var(--gap-2) var(--gap-4);
  }
</style>
