<script lang="ts">
  import type { StandingsView } from '#shared/social/standings'
  import { standingsText as text } from '../../i18n/social/standings.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import { revealWhenLinked } from './links.ts'
  import StandingsChart from './StandingsChart.svelte'

  /** Ranks the agents by influence, with the blocks that each has won. `standings` is null on a light node. */
  let { standings }: { standings: StandingsView | null } = $props()
  const { session, router } = useApp()

  /** The number of leading agents that are listed, besides the user, until the user asks for all. */
  const TOP_ROWS = 6
  let showsAll = $state(false)
  const me = $derived(session.node.me?.publicKey)
</script>

<section class="card stack wide" aria-labelledby="standings">
  <h2 id="standings" tabindex="-1" {@attach revealWhenLinked(router, 'standings')}>{text.heading}</h2>
  {#if standings === null}
    <p class="muted">{text.light} <a href="#/node">{text.toNode}</a></p>
  {:else}
    {const { rows, heights, startsAt } = $derived(standings)}
    {const isPartial = $derived((session.node.status?.committee?.members ?? 0) > rows.length)}
    {const own = $derived(rows.find(({ publicKey }) => publicKey === me))}
    <table>
      <caption class="small muted">
        {text.period(startsAt, heights[0]! + 1, heights.at(-1)! - heights[0]!)}
      </caption>
      <thead>
        <tr>
          <th scope="col"><span class="visually-hidden">{text.column.rank}</span></th>
          <th scope="col" class="agent">{text.column.agent}</th>
          <th scope="col">{text.measures.influence}</th>
          <th scope="col">{text.column.blocks}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows.filter((row, i) => showsAll || i < TOP_ROWS || row === own) as row (row.publicKey)}
          <tr class={{ mine: row === own }}>
            <td class="muted">{row.rank}</td>
            <td class="agent">
              <AgentLabel
                publicKey={row.publicKey}
                name={session.node.names.get(row.publicKey) ?? '?'}
                mine={row === own}
              />
            </td>
            <td><strong>{row.influence}</strong></td>
            <td>{row.blocks}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if rows.length > TOP_ROWS}
      <p class="small">
        <button class="link" type="button" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
          {showsAll ? text.showFewer : isPartial ? text.showLeaders : text.showAll(rows.length)}
        </button>
      </p>
    {/if}
    <StandingsChart {standings} />
  {/if}
</section>

<style>
  caption {
    text-align: start;
  }
  th,
  td {
    padding-inline: var(--gap-1);
    text-align: end;
  }
  @media (min-width: 480px) {
    th,
    td {
      padding-inline: var(--gap-2);
    }
  }
  /* The name takes the remaining width, and is shortened if it needs more. */
  .agent {
    width: 100%;
    max-width: 0;
    text-align: start;
  }
  .mine {
    background: var(--accent-soft);
  }
  h2:focus-visible {
    outline: none;
  }
</style>
