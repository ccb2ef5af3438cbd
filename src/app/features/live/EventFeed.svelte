<script lang="ts">
  import { t } from '../../i18n'
  import { feedRows, type FeedFilter } from './feedEvents'
  import type { NodeState } from '../../session/nodeState.svelte'
  import { ElementVisibility } from '../../ui/elementVisibility.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import EventLine from './EventLine.svelte'

  /** Lists a simulated node's events, with a filter. A live room has `RoomStory` instead. */
  let { view }: { view: NodeState } = $props()

  /**
   * The number of rows that fill the box. Further rows are rendered only while the box is visible,
   * because browsers also lay out and paint content that is scrolled out of view.
   */
  const ROWS_IN_BOX = 7

  const visibility = new ElementVisibility()
  let filter = $state<FeedFilter>('all')
  const rows = $derived(feedRows(view.events, filter).slice(0, visibility.isVisible ? Infinity : ROWS_IN_BOX))
  const filters = [
    ['all', t.now.filters.all],
    ['blocks', t.now.filters.blocks],
    ['social', t.now.filters.social],
    ['network', t.now.filters.network],
    ['faults', t.now.filters.faults]
  ] as const
</script>

<section class="card feed stack wide" aria-label={t.now.feed}>
  <header class="flow apart">
    <h2>{t.now.feed}</h2>
    <SegmentedControl label={t.now.feedFilter} options={filters} bind:value={filter} />
  </header>
  <!-- A scrollable region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="rows" role="group" aria-label={t.now.feed} tabindex="0" {@attach visibility.watch}>
    <ol>
      {#each rows as event (event.seq)}
        <li><EventLine {event} /></li>
      {:else}
        <li class="muted">{t.now.feedEmpty}</li>
      {/each}
    </ol>
  </div>
</section>

<style>
  .feed {
    align-content: start;
  }
  /* Containment stops a new row from affecting the layout outside this list. */
  .rows {
    contain: strict;
    height: 17rem;
    overflow-y: auto;
    overscroll-behavior: contain;
  }
  li {
    padding: var(--gap-2) 0;
    border-bottom: 1px solid var(--line);
  }
  li.muted {
    border: 0;
  }
</style>
