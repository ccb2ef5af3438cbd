<script lang="ts">
  import { flip } from 'svelte/animate'
  import { prefersReducedMotion } from 'svelte/motion'
  import { formatScore } from '#shared/match/matchRanking'
  import type { Avatar as Look } from '#app/session/avatars/avatars'
  import { matchText } from '../../i18n/agent/match.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { orderOf, rankOf } from './turnFacts.ts'

  /** The leaders of a match and the followed entry, each with its score. */
  let {
    names,
    avatars,
    scores,
    allies = [],
    follow = null,
    rows = 8,
    onfollow
  }: {
    names: readonly string[]
    avatars: readonly Look[]
    scores: readonly number[]
    allies?: readonly (number | null)[]
    follow?: number | null
    rows?: number
    /** Makes the rows buttons. Pressing the followed row passes null. */
    onfollow?: (entry: number | null) => void
  } = $props()

  const shown = $derived.by(() => {
    const leaders = orderOf(scores).slice(0, rows)
    return follow !== null && rows < scores.length && !leaders.includes(follow) ? leaders.with(-1, follow) : leaders
  })
  const longestBar = $derived(Math.max(2, ...scores))
</script>

{#snippet row(entry: number)}
  {const ally = $derived(allies[entry] ?? null)}
  {const { deep, fill } = $derived(avatars[entry]!)}
  <span class="rank">{rankOf(scores, entry)}</span>
  <Avatar known={avatars[entry]!} size="1.5em" eyes="open" />
  <span class="name">
    <bdi class="truncate">{names[entry]}</bdi>
    {#if ally !== null}
      <span class="ally" role="img" aria-label={matchText.alliedWith(names[ally]!)}>
        <Avatar known={avatars[ally]!} size="0.9em" />
      </span>
    {/if}
  </span>
  <strong>{formatScore(scores[entry]!)}</strong>
  <span class="track" style:--equal="{100 / longestBar}%">
    <span style:scale="{scores[entry]! / longestBar} 1" style:--deep={deep} style:--fill={fill}></span>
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
