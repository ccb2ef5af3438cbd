<script lang="ts">
  import { t } from '../../i18n'
  import { blockHref } from '../../shell/routes'
  import { EVENT_ICON, feedRows, linkParts, type FeedFilter } from './feedEvents'
  import { clockTime } from '../../ui/format'
  import type { NodeState } from '../../session/nodeState.svelte'
  import { ElementVisibility } from '../../ui/elementVisibility.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'

  /**
   * Lists the node's events, with a filter. `wallClock` is false in the simulation, where the clock
   * is virtual and times of day would be meaningless.
   */
  let { view, wallClock }: { view: NodeState; wallClock: boolean } = $props()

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
        {@const linked = linkParts(event)}
        <li class={event.kind}>
          <span class="sign" aria-hidden="true">{EVENT_ICON[event.kind]}</span>
          {#if linked}<span class="text"
              >{linked.before}<a href={blockHref(event.hash!)}>{linked.label}</a>{linked.after}</span
            >{:else}<span class="text">{event.text}</span>{/if}
          {#if wallClock}<time class="muted small">{clockTime(event.at)}</time>{/if}
        </li>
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
    display: grid;
    grid-template-columns: 1.5rem 1fr auto;
    align-items: baseline;
    gap: var(--gap-2);
    padding: var(--gap-2) 0;
    border-bottom: 1px solid var(--line);
  }
  li.muted {
    display: block;
    border: 0;
  }
  li a {
    display: inline-block;
    min-width: 24px;
    min-height: 24px;
    font-variant-numeric: tabular-nums;
  }
  .sign {
    text-align: center;
    color: var(--muted);
  }
  .final .sign,
  .quorum-back .sign {
    color: var(--good);
  }
  .won .sign,
  .won .text {
    color: var(--accent);
    font-weight: 600;
  }
  .evidence .sign,
  .error .sign {
    color: var(--bad);
  }
  .no-quorum .sign,
  .warning .sign,
  .reorg .sign {
    color: var(--warn);
  }
</style>
