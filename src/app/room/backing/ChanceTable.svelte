<script lang="ts">
  import { backingText, chanceText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Bar from '../../ui/Bar.svelte'
  import { revealWhenLinked } from '../alliances/links.ts'

  /** Ranks the proposers by their chance of the next block. */
  const { session, router } = useApp()
  const id = $props.id()
  const text = backingText.table

  /** The number of leading proposers that are listed, besides the user. */
  const TOP_ROWS = 8

  const { social, status, names } = $derived(session.node)
  const backing = $derived(session.full ? social?.backing : undefined)
  const rows = $derived(
    backing?.proposers.filter(({ publicKey }, i) => i < TOP_ROWS || publicKey === status?.publicKey) ?? []
  )
</script>

<section class="card stack wide" aria-labelledby={id}>
  <h2 {id} tabindex="-1" {@attach revealWhenLinked(router, 'standings')}>{text.heading}</h2>
  {#if backing === undefined}
    <p class="muted">{text.light}</p>
  {:else}
    {const { proposers, lenders } = $derived(backing)}
    <table>
      <thead>
        <tr>
          <th scope="col" class="agent">{text.columns.agent}</th>
          <th scope="col">{text.columns.lenders}</th>
          <th scope="col">{text.columns.chance}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as row (row.publicKey)}
          {const mine = $derived(row.publicKey === status?.publicKey)}
          <tr class={{ mine }}>
            <td class="agent">
              <AgentLabel publicKey={row.publicKey} name={names.get(row.publicKey) ?? '?'} {mine} />
            </td>
            <td>{row.lenders}</td>
            <td><strong>{chanceText(row.chance)}</strong><Bar share={row.chance / proposers[0]!.chance} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if proposers.length > rows.length}<p class="small muted">{text.more(proposers.length - rows.length)}</p>{/if}
    {#if lenders > proposers.length}<p class="small muted">{text.turns(lenders, proposers.length)}</p>{/if}
  {/if}
  <p class="small muted">{backingText.rule} {text.points}</p>
</section>

<style>
  h2:focus-visible {
    outline: none;
  }
  th,
  td {
    padding-inline: var(--gap-2);
    text-align: end;
  }
  /* The name takes the remaining width, and is shortened if it needs more. */
  .agent {
    width: 100%;
    max-width: 0;
    text-align: start;
  }
  strong {
    display: block;
    min-width: 4.5rem;
  }
  .mine {
    background: var(--accent-soft);
  }
</style>
