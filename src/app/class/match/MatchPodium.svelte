<script lang="ts">
  import type { MatchResults } from '#shared/match/match'
  import { rankMatch, type MatchStanding } from '#shared/match/matchRanking'
  import { matchText } from '#app/i18n/agent/match'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import { colouringOf, looksOf } from '#app/room/match/entryLooks'
  import EntryName from '#app/room/match/EntryName.svelte'
  import MatchOutcome from '#app/room/match/MatchOutcome.svelte'
  import { scoreIn, scoresAfter, tableOfStandings } from '#app/room/match/turnFacts'
  import type { Avatar as Shape } from '#app/session/avatars/avatars'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import FittedName from '../projector/FittedName.svelte'
  import { podiumOf } from './podiumOf.ts'

  /** The first three places of a round on their steps, beside the next few entries. */
  let { results, shapes, round }: { results: MatchResults; shapes: Shape[]; round: number } = $props()
  const text = classMatchText.projector
  /** A step with more entries lists them in small type. */
  const MAX_PORTRAITS = 3
  const standings = $derived(rankMatch(results))
  const table = $derived(tableOfStandings(standings))
  // Those who had a colour at the end of the replay keep it.
  const history = $derived([...(results.seeds[0]?.replay?.turns.map(scoresAfter) ?? []), table.scores])
  const looks = $derived(looksOf(results.entrants, colouringOf(history, null), shapes))
  const { steps, beside } = $derived(podiumOf(standings))
</script>

{#snippet line({ index }: MatchStanding)}
  <Avatar known={looks[index]!} size="1.4em" eyes="open" />
  <span class="label"><EntryName look={looks[index]!} /></span>
  <strong>{scoreIn(table, index)}</strong>
{/snippet}

<header>
  <h1 tabindex="-1">{text.podium(round)}</h1>
  <div class="outcome"><MatchOutcome {results} /></div>
</header>
<div class={['podium', { alone: beside.length === 0 }]}>
  <ol class="steps">
    {#each steps as { rank, named, unnamed } (rank)}
      {const isList = $derived(named.length > MAX_PORTRAITS)}
      <li class={{ winner: rank === 1 }} style:--rank={rank} style:flex-grow={Math.min(named.length, MAX_PORTRAITS)}>
        <ul class={isList ? 'crowd' : 'portraits'}>
          {#each named as standing (standing.index)}
            {const look = $derived(looks[standing.index]!)}
            <li>
              {#if isList}
                {@render line(standing)}
              {:else}
                <Avatar known={look} size="6em" eyes="open" />
                <div class="name"><FittedName name={matchText.marked(look)} /></div>
                <span class="score">{scoreIn(table, standing.index)}</span>
              {/if}
            </li>
          {/each}
          {#if unnamed > 0}<li class="muted">{text.unnamed(unnamed)}</li>{/if}
        </ul>
        <strong class="step">{rank}</strong>
      </li>
    {/each}
  </ol>
  {#if beside.length > 0}
    <ol class="others">
      {#each beside as standing (standing.index)}
        <li><span class="muted rank">{standing.rank}</span>{@render line(standing)}</li>
      {/each}
    </ol>
  {/if}
  <footer>
    <p class="muted">
      {text.mean(standings.length, results.seeds.length)}
      {#if standings.some(({ isShared }) => isShared)}{text.shared}{/if}
    </p>
    <p class="lesson">{text.lesson}</p>
  </footer>
</div>

<style>
  h1 {
    font-size: 2.7em;
    line-height: 1.1;
  }
  .outcome {
    font-size: 1.5em;
  }
  p,
  .outcome :global(p) {
    max-width: none;
  }
  .podium {
    display: grid;
    grid-template: 1fr auto / minmax(0, 2fr) minmax(0, 1fr);
    align-items: end;
    gap: 1em 3em;
    font-variant-numeric: tabular-nums;
  }
  .alone {
    grid-template-columns: minmax(0, 1fr);
  }
  .steps {
    display: flex;
    align-items: end;
    gap: 0.6em;
  }
  .steps > li {
    display: grid;
    flex-basis: 0;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.6em;
    min-width: 0;
  }
  .steps > li:nth-child(2) {
    order: -1;
  }
  .portraits {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.6em;
  }
  .portraits li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
  }
  .name {
    width: 100%;
    font-size: 2.2em;
    text-align: center;
  }
  .score {
    font-size: 2em;
    line-height: 1.2;
  }
  .crowd {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11em, 1fr));
    gap: 0 1.2em;
    font-size: 1.15em;
    line-height: 1.35;
  }
  .step {
    height: calc(3.4em - 0.7em * var(--rank));
    align-content: center;
    border: 2px solid var(--edge);
    border-radius: 0.2em 0.2em 0 0;
    background: var(--raised);
    font-size: 4.4em;
    line-height: 1;
    text-align: center;
  }
  .winner .step {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  :is(.others, .crowd) li,
  .label {
    display: flex;
    align-items: center;
    gap: 0.4em;
    min-width: 0;
  }
  .label {
    flex: 1;
  }
  .rank {
    min-width: 1.2em;
  }
  .others li {
    padding-block: 0.3em;
    border-top: 1px solid var(--line);
    font-size: 1.6em;
  }
  footer {
    grid-column: 1 / -1;
    font-size: 1.2em;
    line-height: 1.25;
    text-align: center;
  }
  .lesson {
    font-size: 1.7em;
    font-weight: 700;
  }
  @media (max-width: 719px) {
    .podium {
      grid-template: none / minmax(0, 1fr);
    }
  }
</style>
