<script lang="ts">
  import type { Entrant } from '#shared/contest/contest'
  import type { MatchResults } from '#shared/match/match'
  import { formatScore, rankMatch } from '#shared/match/matchRanking'
  import { matchText } from '#app/i18n/agent/match'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import type { Avatar as Look } from '#app/session/avatars/avatars'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import FittedName from '../projector/FittedName.svelte'

  /** The first three of a round on their steps, beside the next few. Equal ranks have steps of equal height. */
  let { results, avatars, round }: { results: MatchResults; avatars: readonly Look[]; round: number } = $props()
  const text = classMatchText.projector
  /** The number of entries on the steps, and of all that are named. */
  const STEPS = 3
  const NAMED = 10
  const nameOf = (entrant: Entrant): string =>
    entrant.kind === 'house' ? text.house(matchText.nameOf(entrant)) : matchText.nameOf(entrant)
  const standings = $derived(rankMatch(results))
</script>

<header>
  <h1 tabindex="-1">{text.podium(round)}</h1>
  <p class="muted">
    {text.mean(standings.length, results.seeds.length)}
    {#if standings[0]?.clearLead === false}{text.close}{/if}
  </p>
</header>
<div class="podium">
  <ol class="steps">
    {#each standings.slice(0, STEPS) as { entrant, index, rank, score } (index)}
      <li class={{ winner: rank === 1 }} style:--rank={rank}>
        <Avatar known={avatars[index]!} size="6em" eyes="open" />
        <div class="name"><FittedName name={nameOf(entrant)} /></div>
        <div class="step"><strong>{rank}</strong> <span>{formatScore(score.mean)}</span></div>
      </li>
    {/each}
  </ol>
  <ol class="others">
    {#each standings.slice(STEPS, NAMED) as { entrant, index, rank, score } (index)}
      <li>
        <span class="muted">{rank}</span>
        <Avatar known={avatars[index]!} size="1.4em" eyes="open" />
        <bdi class="truncate">{nameOf(entrant)}</bdi>
        <strong>{formatScore(score.mean)}</strong>
      </li>
    {/each}
  </ol>
  <p class="lesson">{text.lesson}</p>
</div>

<style>
  h1 {
    font-size: 2.7em;
    line-height: 1.1;
  }
  p {
    max-width: none;
    font-size: 1.5em;
    line-height: 1.25;
  }
  .podium {
    display: grid;
    grid-template: 1fr auto / minmax(0, 2fr) minmax(0, 1fr);
    align-items: end;
    gap: 1.5em 3em;
    font-variant-numeric: tabular-nums;
  }
  .steps {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    align-items: end;
    gap: 0.6em;
  }
  .steps li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    gap: 0.6em;
  }
  .steps li:nth-child(2) {
    order: -1;
  }
  .name {
    width: 100%;
    font-size: 2.2em;
    text-align: center;
  }
  .step {
    display: grid;
    place-content: center;
    width: 100%;
    height: calc(23em - 4.5em * var(--rank));
    border: 2px solid var(--edge);
    border-radius: 0.8em 0.8em 0 0;
    background: var(--raised);
    line-height: 1.1;
    text-align: center;
  }
  .winner .step {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .step strong {
    font-size: 4.4em;
  }
  .step span {
    font-size: 2em;
  }
  .others li {
    display: grid;
    grid-template-columns: 1.3em auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.5em;
    padding-block: 0.3em;
    border-top: 1px solid var(--line);
    font-size: 1.6em;
  }
  .lesson {
    grid-column: 1 / -1;
    font-size: 2em;
    font-weight: 700;
    text-align: center;
  }
  @media (max-width: 719px) {
    .podium {
      grid-template: none / minmax(0, 1fr);
    }
  }
</style>
