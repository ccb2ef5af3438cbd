<script lang="ts">
  import type { Campaign } from '#shared/classroom/campaign'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { campaignText as text } from '#app/i18n/class/campaign'
  import { campaignRows, fullBarShare } from './campaignRows.ts'
  import CampaignTable from './CampaignTable.svelte'

  /** The running campaign on the projector. A larger class takes two columns, unless the view `isNarrow`. */
  let { board, campaign, isNarrow }: { board: ClassBoard; campaign: Campaign; isNarrow: boolean } = $props()
  const ROWS_PER_COLUMN = 7

  const rows = $derived(campaignRows(campaign, board, isNarrow ? ROWS_PER_COLUMN : 2 * ROWS_PER_COLUMN))
  const height = $derived(rows.length > ROWS_PER_COLUMN ? Math.ceil(rows.length / 2) : rows.length)
  const columns = $derived([rows.slice(0, height), rows.slice(height)].filter(column => column.length > 0))
</script>

<div class="campaign">
  <div class="area">
    <div class="columns" style:--rows={height} style:--columns={columns.length}>
      {#each columns as column, i (i)}<CampaignTable rows={column} fullShare={fullBarShare(rows)} />{/each}
    </div>
  </div>
  <p>
    {text.draw(campaign)}
    {#if campaign.lentBlocks > 0}{text.lentBlocks(campaign)}{/if}
  </p>
</div>

<style>
  .campaign {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.3em;
  }
  .area {
    container-type: size;
    display: grid;
    align-content: center;
  }
  /* The type is as large as the rows' height and the columns' width allow, but smaller than the heading. */
  .columns {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    align-items: start;
    gap: 0 1em;
    font-size: min(2.4em, 100cqh / (1.6 * var(--rows) + 1.2), 100cqw / (22 * var(--columns)));
  }
  p {
    max-width: none;
    font-size: 1.4em;
    font-weight: 600;
    line-height: 1.2;
  }
  @media (max-width: 719px) {
    .area {
      container-type: normal;
    }
    .columns {
      grid-template-columns: minmax(0, 1fr);
      font-size: 1em;
    }
  }
</style>
