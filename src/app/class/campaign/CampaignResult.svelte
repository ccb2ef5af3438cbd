<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Campaign } from '#shared/classroom/campaign'
  import type { ClassBoard, Outcome } from '#shared/classroom/classroom'
  import { campaignText } from '#app/i18n/class/campaign'
  import type { Lane } from '../experiments/resultDetails.ts'
  import { campaignRows, fullBarShare } from './campaignRows.ts'
  import CampaignTable from './CampaignTable.svelte'

  interface Props {
    board: ClassBoard
    outcome: Outcome
    campaign: Campaign
    /** Draws votes against the quorum. */
    voteBars: Snippet<[Outcome, Lane[]]>
  }
  /** Shows what the tickets won, and then how far the most popular student's own votes were from a quorum. */
  let { board, outcome, campaign, voteBars }: Props = $props()
  const text = campaignText.result
  const MAX_ROWS = { aboveVotes: 4, alone: 8 }

  const favourite = $derived(outcome.verdict?.state === 'conclusive' ? campaign.favourite : undefined)
  const name = $derived(board.namesHidden ? null : (favourite?.name ?? null))
  const rows = $derived(campaignRows(campaign, board, favourite ? MAX_ROWS.aboveVotes : MAX_ROWS.alone))
</script>

<div class="table"><CampaignTable {rows} fullShare={fullBarShare(rows)} isOver /></div>
<p>{favourite ? text.record(name, favourite, campaign.blocks) : campaignText.lentBlocks(campaign)}</p>
{#if favourite}
  {@render voteBars(outcome, [
    { label: text.alone(name), votes: outcome.hitVotes ?? 0 },
    { label: text.example(name, favourite.example), votes: favourite.example.votes, isFinal: true }
  ])}
{/if}

<style>
  .table {
    font-size: 1.4em;
  }
  p {
    max-width: none;
    font-size: 1.45em;
    font-weight: 600;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
</style>
