<script lang="ts">
  import type { MiningStatus } from '../../../bridge/views/production'
  import { miningText as m } from '../../i18n/mining'
  import { useApp } from '../../shell/appContext'
  import { formatAmount } from '../../ui/formatAmount'
  import { percent } from '../../ui/format'
  import { oddsOf, winShares, winnersOf } from './miningStats'
  import { blockHref } from '../../shell/routes'
  import { proofLinkText } from '../../i18n/proofLink'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import HorizontalScroll from '../../ui/HorizontalScroll.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'

  /**
   * Shows which proposer won each recent height and what rank it had. It also shows each proposer's
   * balance and compares its wins with an equal share.
   */
  let { mining }: { mining: MiningStatus } = $props()
  const { session } = useApp()
  const view = $derived(session.node)
  const wins = $derived(view.chain === null ? [] : winnersOf(view.chain))
  const shares = $derived(winShares(wins, view.agents))
  const maxBlocks = $derived(Math.max(1, ...shares.map(({ blocks }) => blocks)))
  const odds = $derived(oddsOf(mining, wins, view.status?.room.blockIntervalMs ?? 0))
  const ranks = $derived(
    mining.winning_slots.map((count, rank) => ({ rank, count })).filter(({ rank, count }) => rank === 0 || count > 0)
  )
  const maxWinsPerRank = $derived(Math.max(1, ...mining.winning_slots))
</script>

<section class="card" aria-label={m.history.heading}>
  <h2>{m.history.heading}</h2>
  {#if wins.length === 0}
    <p class="muted">{m.history.none}</p>
  {:else}
    <ol class="strip" aria-label={m.history.strip(wins.length)}>
      {#each wins as win (win.hash)}
        <li>
          <a
            href={blockHref(win.height)}
            class:mine={win.proposer === mining.my_node_id}
            title={m.history.win(win.height, win.proposerName, win.rank)}
            ><Avatar publicKey={win.proposer} /><span class="visually-hidden"
              >{m.history.win(win.height, win.proposerName, win.rank)}</span
            ></a
          >
        </li>
      {/each}
    </ol>
    {#if odds === null}<p>{m.history.outside}</p>{:else}<p>
        {m.history.odds(odds.pool, odds.everyBlocks, odds.everyMs)}
        {m.history.dry(odds.blocksSinceWin, odds.waitProbabilityPercent)}
      </p>{/if}
    <HorizontalScroll label={m.history.heading}>
      <table>
        <thead>
          <tr>
            <th scope="col">{m.history.columns.agent}</th>
            <th scope="col">{m.history.columns.blocks}</th>
            <th scope="col" class="wide number">{m.history.columns.total}</th>
            <th scope="col" class="number">{m.history.columns.balance}</th>
          </tr>
        </thead>
        <tbody>
          {#each shares as share (share.publicKey)}
            <tr>
              <th scope="row"><AgentLabel publicKey={share.publicKey} name={share.name} mine={share.mine} /></th>
              <td
                ><span class="bar" style:--part={share.blocks / maxBlocks}></span>
                <span class="count">{share.blocks}</span>
                <span class="muted small">{percent(share.percent * 10)}</span></td
              >
              <td class="wide number">{share.blocksFinal}</td>
              <td class="number"
                >{formatAmount(share.balance)}<ProofLink
                  subject={`agent/${share.publicKey}`}
                  what={proofLinkText.balanceOf(share.name)}
                /></td
              >
            </tr>
          {/each}
        </tbody>
      </table>
    </HorizontalScroll>
    {#if mining.eligible_pool_size > 0}<p class="muted small">
        {m.history.fair}
        {percent(1000 / mining.eligible_pool_size)}.
      </p>{/if}
    <h3>{m.history.ranks}</h3>
    <ul class="ranks">
      {#each ranks as { rank, count } (rank)}
        <li>
          <span>{m.history.rank(rank, rank === mining.winning_slots.length - 1)}</span><span
            class="bar"
            style:--part={count / maxWinsPerRank}
          ></span><span class="count">{count}</span>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  .strip {
    display: flex;
    flex-wrap: wrap;
    list-style: none;
  }
  .strip a {
    display: grid;
    place-items: center;
    min-width: 28px;
    min-height: 32px;
    border-bottom: 2px solid transparent;
    text-decoration: none;
  }
  .strip .mine {
    border-color: var(--accent);
  }
  thead th {
    font-weight: 600;
  }
  th,
  td {
    padding: var(--gap-1) var(--gap-3) var(--gap-1) 0;
    font-weight: inherit;
    white-space: nowrap;
  }
  th[scope='row'] {
    max-width: 9rem;
  }
  .number:last-child {
    padding-right: 0;
  }
  .number {
    text-align: end;
  }
  .bar {
    display: inline-block;
    width: calc(5rem * var(--part));
    height: 0.7em;
    min-width: 1px;
    border-radius: 2px;
    background: var(--accent);
  }
  .ranks {
    display: grid;
    gap: var(--gap-1);
    list-style: none;
  }
  .ranks li {
    display: grid;
    grid-template-columns: minmax(0, 9rem) auto 1fr;
    align-items: center;
    gap: var(--gap-2);
  }
  @media (max-width: 479px) {
    .wide {
      display: none;
    }
  }
</style>
