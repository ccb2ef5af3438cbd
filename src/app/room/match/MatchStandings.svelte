<script lang="ts">
  import { flip } from 'svelte/animate'
  import { prefersReducedMotion } from 'svelte/motion'
  import type { MatchLevel } from '#agent/script/tasteMap'
  import type { MatchTurn } from '#shared/match/match'
  import { matchText } from '../../i18n/agent/match.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import type { EntryLook } from './entryLooks.ts'
  import EntryName from './EntryName.svelte'
  import { orderOf, scoreIn, type Table } from './turnFacts.ts'

  /** The entries that have a colour, each with its score. The list is thus the map's key. */
  let {
    looks,
    table,
    level,
    turn,
    follow = null,
    onfollow
  }: {
    looks: readonly EntryLook[]
    table: Table
    level: MatchLevel
    /** The turn whose alliances are shown. */
    turn: MatchTurn | undefined
    follow?: number | null
    /** Makes the rows buttons. Pressing the followed row passes null. */
    onfollow?: (entry: number | null) => void
  } = $props()

  const { scores, ranks } = $derived(table)
  const shown = $derived(orderOf(scores).filter(entry => looks[entry]!.hasColour))
  const longestBar = $derived(Math.max(2, ...scores))
</script>

{#snippet row(entry: number)}
  {const look = $derived(looks[entry]!)}
  {const ally = $derived(looks[turn?.entries[entry]!.ally ?? -1])}
  {const lent = $derived(level === 2 ? turn?.entries[entry]!.lent : undefined)}
  <span class="rank">{ranks[entry]}</span>
  <Avatar known={look} size="1.5em" eyes="open" />
  <span class="name">
    <EntryName {look} isBesideMap />
    {#if ally}
      <span class="ally" role="img" aria-label={matchText.alliedWith(matchText.marked(ally), lent)}>
        <Avatar known={ally} size="1.2em" />
        {#if lent !== undefined}{matchText.tickets(lent)}{/if}
      </span>
    {/if}
  </span>
  <strong>{scoreIn(table, entry)}</strong>
  <span class="track" style:--equal="{100 / longestBar}%">
    <span style:scale="{scores[entry]! / longestBar} 1" style:--deep={look.deep} style:--fill={look.fill}></span>
  </span>
{/snippet}

<ol aria-label={matchText.standings}>
  {#each shown as entry (entry)}
    <li class={{ followed: entry === follow }} animate:flip={{ duration: prefersReducedMotion.current ? 0 : 400 }}>
      {#if onfollow}
        <button
          class="row"
          type="button"
          aria-pressed={entry === follow}
          onclick={() => onfollow(entry === follow ? null : entry)}
        >
          {@render row(entry)}
        </button>
      {:else}
        <div class="row">{@render row(entry)}</div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  li {
    border-radius: var(--radius-small);
  }
  .followed {
    background: var(--accent-soft);
    outline: 1px solid var(--accent);
    outline-offset: -1px;
  }
  .row {
    display: grid;
    grid-template-columns: minmax(1.1em, auto) auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.1em 0.45em;
    width: 100%;
    padding: 0.3em 0.5em 0.4em;
    border: 0;
    background: none;
    font-variant-numeric: tabular-nums;
    line-height: 1.25;
    text-align: start;
  }
  .rank,
  .row > :global(svg) {
    grid-row: span 2;
  }
  .rank {
    color: var(--muted);
    font-size: 0.85em;
    text-align: end;
  }
  .name {
    display: flex;
    align-items: center;
    gap: 0.3em;
    font-weight: 550;
  }
  .ally {
    display: flex;
    align-items: center;
    gap: 0.15em;
    color: var(--muted);
    font-size: 0.75em;
  }
  .ally::before {
    content: '';
    width: 0.8em;
    border-top: 2px dashed var(--muted);
  }
  .track {
    grid-column: 3 / -1;
    position: relative;
    height: 0.3em;
    background: var(--raised);
  }
  .track span {
    display: block;
    height: 100%;
    background: light-dark(var(--deep), var(--fill));
    transform-origin: left;
    transition: scale 400ms;
  }
  /* Marks an equal share. */
  .track::after {
    content: '';
    position: absolute;
    inset: -0.15em auto -0.15em var(--equal);
    border-left: 2px solid var(--text);
  }
</style>
