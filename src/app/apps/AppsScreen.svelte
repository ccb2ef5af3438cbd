<script lang="ts" module>
  import type { AppFile } from '#shared/apps/apps'

  /** The file in the trial. It outlasts this screen, because the teacher's application can interrupt a trial. */
  let tried = $state.raw<AppFile | null>(null)
  /** The table of HTML's entities is large, so it loads only for a title that may have one. */
  let decodeEntities = $state.raw((html: string) => html)
</script>

<script lang="ts">
  import { untrack } from 'svelte'
  import { readTitle } from '#shared/apps/appTitle'
  import type { AppSource } from '#library/host/appSource'
  import { commonText } from '../i18n/index.ts'
  import { appText as text } from '../i18n/room/apps.ts'
  import { useApp } from '../session/appContext.ts'
  import { appHref, TRIAL_ID, type Route } from '../session/navigation/routes.ts'
  import { TAB_HREFS } from '../session/navigation/sections.ts'
  import { openClass } from '../session/openClass.svelte.ts'
  import { CHANNEL_RULES } from '../room/joining/examples.ts'
  import NodeNeeded from '../room/joining/NodeNeeded.svelte'
  import AppCard from './AppCard.svelte'
  import { readAppFile } from './appRequests.ts'
  import { dropped } from './droppedFile.svelte.ts'
  import FileButton from './FileButton.svelte'
  import OfferButton from './OfferButton.svelte'
  import { RoomApps } from './roomApps.svelte.ts'
  import RunningApp from './RunningApp.svelte'
  import { tabSource } from './tabSource.ts'
  import Trial from './Trial.svelte'

  /** The Apps screen, which lists the room's applications, runs one, or tries a file. */
  let { route }: { route: Extract<Route, { screen: 'apps' }> } = $props()
  const { session, router } = useApp()
  const apps = new RoomApps(session)
  let problem = $state('')
  let isDragging = $state(false)

  // The class's board hears of a change before the list does.
  const running = $derived([openClass.board?.app, ...(apps.items ?? [])].find(app => app?.id === route.id))
  const isRunning = $derived(running !== undefined)
  let lastSource: AppSource | null = null
  /** An application keeps its source while the node restarts, as after a change of role. */
  const source = $derived.by(() => {
    const { tab } = session
    if (!isRunning || tab.phase === 'failed') lastSource = null
    else if (tab.api !== null) lastSource = untrack(() => tabSource(tab))
    return lastSource
  })
  const hasChannels = $derived((session.node.status?.room.rules ?? CHANNEL_RULES) >= CHANNEL_RULES)
  const canOffer = $derived(openClass.board !== null && openClass.board.address !== '')
  const triedTitle = $derived(tried === null ? '' : readTitle(tried, decodeEntities))

  function tryFile(file: AppFile): void {
    tried = file
    if (triedTitle.includes('&'))
      import('entities/decode').then(({ decodeHTML }) => (decodeEntities = decodeHTML)).catch(() => undefined)
    problem = ''
    router.go(appHref(TRIAL_ID))
  }

  async function openFile(picked: File): Promise<void> {
    const file = await readAppFile(picked)
    if (file.ok) tryFile(file.value)
    else problem = file.message
  }

  $effect(() => {
    if (dropped.file !== null) void openFile(dropped.file)
    dropped.file = null
  })
</script>

<svelte:window
  ondragenter={event => (isDragging = event.dataTransfer?.types.includes('Files') === true)}
  ondrop={() => (isDragging = false)}
  onpointermove={() => (isDragging = false)}
/>

{#snippet heading(title: string, author: string | null = null)}
  <header class="flow">
    <h1 tabindex="-1" dir="auto">{title}</h1>
    {#if author !== null}<span class="muted">{text.by(author)}</span>{/if}
    <a href={TAB_HREFS.apps}>{text.all}</a>
  </header>
{/snippet}

{#if problem && !running}<p class="caution" role="alert">{problem}</p>{/if}
{#if route.id === TRIAL_ID && tried}
  {@render heading(triedTitle)}
  <Trial file={tried}>
    <FileButton label={text.own.again} onfile={openFile} />
    {#if canOffer}
      {#key tried}<OfferButton file={tried} />{/key}
    {/if}
  </Trial>
  {#if !canOffer}
    <p class="muted">{text.share.alone} <code>{text.share.option(tried.fileName)}</code>.</p>
  {/if}
{:else if running && source}
  {#key running.launch}<RunningApp app={running} {source} />{/key}
{:else if running}
  <div class="stack">
    {@render heading(running.title, running.author)}
    <NodeNeeded needsNode={text.needsNode} />
  </div>
{:else}
  <h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.apps}</h1>
  {#if apps.isServerLost}
    <p class="caution" role="status">{text.listLost}</p>
  {:else if apps.items !== null && route.id !== null && route.id !== TRIAL_ID}
    <p class="caution" role="status">{text.gone}</p>
  {/if}
  <section class="stack wide">
    <h2>{text.inRoom}</h2>
    <p class={hasChannels ? 'muted' : 'caution'}>{hasChannels ? text.intro : text.oldRules}</p>
    <ul>
      {#each apps.items ?? [] as app (app.id)}
        <AppCard {app} canOpen={hasChannels} ontry={tryFile} />
      {:else}
        <li class="muted">{commonText.loadingScreen}</li>
      {/each}
    </ul>
  </section>
  <section class="own stack wide">
    <h2>{text.own.heading}</h2>
    <p class="muted">{text.own.more}</p>
    <div class="actions">
      <FileButton label={text.own.choose} onfile={openFile} />
      {#if tried}<a class="button" href={appHref(TRIAL_ID)}>{text.own.resume(triedTitle)}</a>{/if}
    </div>
  </section>
{/if}
<!-- It covers the frames, which would otherwise get the dropped file. -->
{#if isDragging}<p class="drop" ondragleave={() => (isDragging = false)}>{text.own.drop}</p>{/if}

<style>
  h1 {
    font-size: var(--step-1);
    overflow-wrap: anywhere;
  }
  header a {
    margin-inline-start: auto;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr));
    gap: var(--gap-3);
  }
  .own {
    justify-items: center;
    padding: var(--gap-6) var(--gap-4);
    border: 2px dashed var(--edge);
    border-radius: var(--radius);
    text-align: center;
    overflow-wrap: anywhere;
  }
  .own p {
    max-width: 38rem;
  }
  .drop {
    position: fixed;
    inset: 0;
    z-index: 8;
    display: grid;
    place-items: center;
    border: 4px dashed var(--accent);
    background: color-mix(in oklab, var(--accent-soft), transparent 10%);
    font-size: var(--step-2);
    font-weight: 650;
  }
</style>
