<script lang="ts">
  import { campaignText as text } from '#app/i18n/class/campaign'
  import { chanceText } from '#app/i18n/social/backing'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { avatarAt } from '#app/session/avatars/avatars'
  import Bar from '#app/ui/Bar.svelte'
  import FittedName from '../projector/FittedName.svelte'
  import type { CampaignRow } from './campaignRows.ts'

  /** Shows each candidate's tickets beside its share of the blocks. `fullShare` fills a bar. */
  let {
    rows,
    fullShare,
    isOver = false
  }: { rows: readonly CampaignRow[]; fullShare: number; isOver?: boolean } = $props()
</script>

<table aria-label={text.standings}>
  <thead>
    <tr>
      <th scope="col" class="who">{text.columns.proposer}</th>
      <th scope="col">{isOver ? text.columns.lastTickets : text.columns.tickets}</th>
      <th scope="col">{text.columns.blocks}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { key, name, face, tickets, ticketShare, blockShare } (key)}
      <tr class={{ muted: face === null }}>
        <td>
          <div class="name">
            {#if face === null}<span></span>{:else}<Avatar known={avatarAt(face)} size="1.4em" eyes="open" />{/if}
            <FittedName {name} />
          </div>
        </td>
        <td>
          <div class="figure">
            <strong>{tickets}</strong>
            {#if face !== null}<Bar share={ticketShare / fullShare} />{/if}
          </div>
        </td>
        <td>
          <div class="figure share">
            <strong>{chanceText(10 * Math.round(100 * blockShare))}</strong>
            {#if face !== null}<Bar share={blockShare / fullShare} tone="good" />{/if}
          </div>
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    table-layout: fixed;
    font-size: inherit;
    line-height: 1.2;
  }
  th,
  td {
    padding: 0.08em 0.6em 0.08em 0;
    border: 0;
    text-align: start;
    vertical-align: middle;
  }
  th {
    color: var(--muted);
    font-size: max(0.75em, 11px);
    white-space: nowrap;
  }
  .who {
    width: 36%;
  }
  .name,
  .figure {
    display: grid;
    align-items: center;
    gap: 0.4em;
  }
  .name {
    --name-alignment: start;
    grid-template-columns: 1.4em minmax(0, 1fr);
  }
  .figure {
    grid-template-columns: 2.1em minmax(0, 1fr);
  }
  .share {
    grid-template-columns: 3.1em minmax(0, 1fr);
  }
  strong {
    font-variant-numeric: tabular-nums;
    text-align: end;
    white-space: nowrap;
  }
  /* The longest bar is not 100 %, so a track would mislead. */
  .figure :global(.bar) {
    height: 0.7em;
    background: none;
  }
</style>
