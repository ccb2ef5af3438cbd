<script lang="ts">
  import { untrack } from 'svelte'
  import { WindowVirtualizer } from 'virtua/svelte'
  import type { MemePage, MemeView } from '#shared/social/memes'
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import { openClass } from '#app/session/openClass.svelte.js'
  import NodeNeeded from '../../joining/NodeNeeded.svelte'
  import { classModeration } from '../classModeration.svelte.ts'
  import type { HiddenMemes } from './hiddenMemes.svelte.ts'
  import HideListSharing from './HideListSharing.svelte'
  import MemeCard from './MemeCard.svelte'
  import { continuationOf, unlistedOf, updatedInPlace } from './memeList.ts'
  import { oneAtATime } from './oneAtATime.ts'
  import LoadMoreSentinel from './LoadMoreSentinel.svelte'

  /**
   * The gallery of published memes, newest first. In a class, generated memes are shown only on
   * request, because they would bury the students' own. Only the rows near the viewport are rendered, and older pages load as the user
   * scrolls. New memes wait behind a button, so that no card moves under the reader's finger.
   */
  let { hidden }: { hidden: HiddenMemes } = $props()
  const { session, announcer, router } = useApp()
  const text = memeText.gallery

  /**
   * The minimum card width and the gap between cards, which together determine the number of
   * columns.
   */
  const MIN_CARD_WIDTH_PX = 270
  const GAP_PX = 16
  /**
   * After this many consecutive pages with nothing to show, loading stops until the user asks for
   * more.
   */
  const MAX_EMPTY_PAGES = 5
  let width = $state(0)
  const columns = $derived(Math.max(1, Math.floor((width + GAP_PX) / (MIN_CARD_WIDTH_PX + GAP_PX))))

  /** Restores the loaded pages when the user navigates back from a meme. */
  const { screenState } = router
  const restored = { memes: [], next: null, withAutomatic: openClass.board?.isOver !== false, ...screenState } as {
    memes: MemeView[]
    next: number | null
    withAutomatic: boolean
  }
  let memes = $state.raw<MemeView[]>(restored.memes)
  let newestPage = $state.raw<MemePage | null>(null)
  let list = $state<HTMLElement>()
  let total = $state(-1)
  let next = $state<number | null>(restored.next)
  let failure = $state('')
  let olderFailure = $state('')
  let loading = false
  let withAutomatic = $state(restored.withAutomatic)
  let emptyPages = $state(0)

  const unhidden = $derived(memes.filter(meme => !hidden.has(meme)))
  const hiddenByTeacher = $derived(memes.filter(({ id }) => classModeration.hidden.includes(id)).length)
  const isWanted = (meme: MemeView) => !hidden.has(meme) && (withAutomatic || !meme.automatic)
  const shown = $derived(memes.filter(isWanted))
  const hasNew = $derived(newestPage !== null && unlistedOf(memes, newestPage).some(isWanted))
  const hasAutomatic = $derived(unhidden.some(({ automatic }) => automatic))
  const rows = $derived(
    Array.from({ length: Math.ceil(shown.length / columns) }, (_, row) =>
      shown.slice(row * columns, (row + 1) * columns)
    )
  )
  const version = $derived(session.node.social?.memes.version)
  $effect(() => void Object.assign(screenState, { memes, next, withAutomatic }))

  const finalHeight = $derived(session.node.status?.finalHeight)
  const reload = oneAtATime(refresh)

  $effect(() => {
    void version
    if (session.live) void reload()
  })
  // A new final block shows that the node has a peer again.
  $effect(() => {
    void finalHeight
    if (untrack(() => failure) !== '') void reload()
  })

  /**
   * Reloads the newest page. Older memes keep the counts and scores that they had when they were
   * loaded.
   */
  async function refresh() {
    const page = await session.tab.ask(api => api.memes(null))
    if (!page.ok) {
      failure = page.message
      return
    }
    failure = ''
    newestPage = page.value
    total = page.value.total
    if (shown.length === 0) startWith(page.value)
    else memes = updatedInPlace(memes, page.value)
  }

  function startWith(page: MemePage) {
    const older = continuationOf(memes, page)
    memes = [...page.memes, ...older]
    if (older.length === 0) next = page.next
  }

  function showNew() {
    if (newestPage !== null) startWith(newestPage)
    list?.focus({ preventScroll: true })
    scrollTo(0, 0)
  }

  function hide(meme: MemeView) {
    hidden.hide(meme.id)
    announcer.announceNow(text.hiddenOne)
  }

  async function loadMore(): Promise<void> {
    if (loading || next === null) return
    loading = true
    olderFailure = ''
    const before = next
    const page = await session.tab.ask(api => api.memes(before))
    loading = false
    // The list may have started again from the newest page meanwhile.
    if (next !== before) return loadMore()
    if (!page.ok) {
      olderFailure = page.message
      return
    }
    const known = new Set(memes.map(meme => meme.id))
    const count = shown.length
    memes = [...memes, ...page.value.memes.filter(meme => !known.has(meme.id))]
    next = page.value.next
    emptyPages = shown.length > count ? 0 : emptyPages + 1
  }
</script>

{#if !session.live}
  <NodeNeeded needsNode={text.needsNode} />
{:else}
  <div class="head">
    <p class="muted" data-testid="meme-count">{total >= 0 ? text.count(total) : failure === '' ? text.fetching : ''}</p>
    {#if hasAutomatic}
      <button
        class="button"
        type="button"
        aria-pressed={withAutomatic}
        onclick={() => (withAutomatic = !withAutomatic)}
      >
        {text.withAutomatic}
      </button>
    {/if}
    {#if hiddenByTeacher > 0}<p class="small muted">{text.hiddenByTeacher(hiddenByTeacher)}</p>{/if}
    {#if memes.length > unhidden.length + hiddenByTeacher}
      <p class="small muted">
        {text.hidden(memes.length - unhidden.length - hiddenByTeacher)}
        <button class="button" type="button" onclick={() => hidden.showAll()}>{text.showHidden}</button>
      </p>
    {/if}
  </div>
  {#if failure !== ''}<p role="alert">{text.notFetched(failure)}</p>{/if}
  {#if total === 0 || (shown.length === 0 && next === null && memes.length > 0 && hasAutomatic)}
    <div class="empty card stack wide">
      <p>{total === 0 ? text.empty : text.onlyAutomatic}</p>
      <a class="button primary" href="#/memes">{text.make}</a>
    </div>
  {/if}
  <div class="list" tabindex="-1" bind:this={list} bind:clientWidth={width}>
    <div class="offer" aria-live="polite">
      {#if hasNew}<button class="button primary" type="button" onclick={showNew}>{text.showNew}</button>{/if}
    </div>
    {#if width > 0 && rows.length > 0}
      <WindowVirtualizer data={rows} getKey={(row: MemeView[]) => row[0]?.id ?? ''}>
        {#snippet children(row: MemeView[])}
          <div class="row" style:grid-template-columns="repeat({columns}, minmax(0, 1fr))">
            {#each row as meme (meme.id)}<MemeCard {meme} onhide={() => hide(meme)} />{/each}
          </div>
        {/snippet}
      </WindowVirtualizer>
    {/if}
  </div>
  {#if next !== null && (olderFailure !== '' || emptyPages >= MAX_EMPTY_PAGES)}
    {#if olderFailure !== ''}<p role="alert">{text.olderNotFetched(olderFailure)}</p>{/if}
    <p>
      <button class="button" type="button" onclick={() => ((emptyPages = 0), void loadMore())}>{text.loadOlder}</button>
    </p>
  {:else if next !== null}
    {#key next}<LoadMoreSentinel onvisible={loadMore} text={text.older} />{/key}
  {/if}
  <HideListSharing {hidden} />
{/if}

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-3);
    min-height: var(--target);
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .empty {
    justify-items: start;
  }
  .list {
    outline: none;
  }
  /* It has no height, so that the cards stay in place when the button appears. */
  .offer {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    align-items: start;
    justify-content: center;
    height: 0;
  }
  .offer .button {
    margin-top: var(--gap-2);
    box-shadow: 0 0 0 3px var(--ground);
  }
  .row {
    display: grid;
    gap: 16px;
    padding-bottom: 16px;
  }
</style>
