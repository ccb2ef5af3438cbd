<script lang="ts">
  import { formatEstimate, hasClearLead, MIN_SEEDS_FOR_MARGIN } from '#shared/contest/contestRanking'
  import type { Measure, Standing } from '#shared/contest/contestRanking'
  import { contestText as text } from '#app/i18n/agent/contest'

  /** The ranking as a table. Each cell plots every room as a dot, and the mean with its interval. */
  let { standings }: { standings: readonly Standing[] } = $props()
  const MEASURES: readonly Measure[] = ['blocksWon', 'influence']
  const hasMargins = $derived((standings[0]?.scores.length ?? 0) >= MIN_SEEDS_FOR_MARGIN)

  function rangeOf(measure: Measure) {
    const values = standings.flatMap(({ scores }) => scores.map(score => score[measure]))
    return { low: Math.floor(Math.min(...values)), high: Math.ceil(Math.max(...values)) }
  }
  const ranges = $derived({
    blocksWon: rangeOf('blocksWon'),
    influence: rangeOf('influence')
  })

  /** Returns a value's position on its column's scale, in per cent. */
  function position(measure: Measure, value: number): number {
    const { low, high } = ranges[measure]
    return high === low ? 50 : Math.max(0, Math.min(100, (100 * (value - low)) / (high - low)))
  }
</script>

<table aria-label={text.ranking}>
  <thead>
    <tr>
      <th scope="col">{text.agent}</th>
      {#each MEASURES as measure (measure)}
        <th scope="col">
          {text.measure[measure]}
          <span class="scale" aria-hidden="true">
            <span>{ranges[measure].low}</span><span>{ranges[measure].high}</span>
          </span>
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each standings as standing, index (`${standing.entrant.kind}/${standing.entrant.name}`)}
      <tr class={{ own: standing.entrant.kind === 'own' }}>
        <th scope="row">
          <span class="name"><span class="muted">{standing.rank}</span><bdi>{text.nameOf(standing.entrant)}</bdi></span>
          {#if hasMargins && hasClearLead(standings, index) === false}<span class="close muted">{text.close}</span>{/if}
        </th>
        {#each MEASURES as measure (measure)}
          {const { mean, margin } = $derived(standing[measure])}
          <td>
            {formatEstimate(standing[measure], measure)}
            <span class="plot" aria-hidden="true">
              {#if margin !== null}
                <span
                  class="interval"
                  style:left="{position(measure, mean - margin)}%"
                  style:right="{100 - position(measure, mean + margin)}%"
                ></span>
              {/if}
              {#each standing.scores as score (score.seed)}
                <span class="room" style:left="{position(measure, score[measure])}%"></span>
              {/each}
              <span class="mean" style:left="{position(measure, mean)}%"></span>
            </span>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
<p class="muted small">{hasMargins ? text.legend : text.tooFew(MIN_SEEDS_FOR_MARGIN)}</p>

<style>
  table {
    table-layout: fixed;
    font-size: var(--step-small);
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: var(--gap-2);
    white-space: normal;
  }
  thead th {
    vertical-align: top;
  }
  thead th:first-child {
    width: 38%;
  }
  tbody th {
    color: var(--text);
    vertical-align: middle;
  }
  tr {
    --plot: var(--muted);
  }
  .own {
    --plot: var(--accent);
    background: var(--accent-soft);
    font-weight: 650;
  }
  .name {
    display: grid;
    grid-template-columns: minmax(1.1rem, auto) 1fr;
    font-weight: 650;
    overflow-wrap: anywhere;
  }
  .close {
    display: block;
    padding-inline-start: 1.1rem;
    font-weight: 400;
  }
  .scale {
    display: flex;
    justify-content: space-between;
    font-weight: 400;
  }
  .plot {
    position: relative;
    display: block;
    height: 16px;
    margin-inline: 3px;
    background: linear-gradient(var(--line), var(--line)) center / 100% 1px no-repeat;
    forced-color-adjust: none;
    print-color-adjust: exact;
  }
  .plot span {
    position: absolute;
    background: var(--plot);
  }
  .interval {
    inset-block: 2px;
    border-radius: 3px;
    opacity: 0.25;
  }
  .room {
    top: 5px;
    width: 6px;
    height: 6px;
    margin-left: -3px;
    border-radius: 50%;
    opacity: 0.45;
  }
  .mean {
    inset-block: 0;
    width: 3px;
    margin-left: -1.5px;
    border-radius: 1px;
  }
</style>
