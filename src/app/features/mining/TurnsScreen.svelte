<script lang="ts">
  import { miningText as m } from '../../i18n/mining'
  import { useApp } from '../../shell/appContext'
  import NodeNeeded from '../room/NodeNeeded.svelte'
  import EligibilityCard from './EligibilityCard.svelte'
  import OwnTurnsCard from './OwnTurnsCard.svelte'
  import WinHistoryCard from './WinHistoryCard.svelte'
  import NextBlockCard from './NextBlockCard.svelte'
  import PlotsCard from './PlotsCard.svelte'
  import '../../ui/cards.css'

  /**
   * The Turns screen, which shows who proposes next, whether this node is eligible, and who
   * proposed the recent blocks.
   */
  const { session } = useApp()
  const mining = $derived(session.node.mining)
</script>

{#if !session.full}
  <NodeNeeded needsNode={m.notYet} needsFull={m.light} />
{:else if mining === null}
  <p class="muted" role="status">{m.waiting}</p>
{:else}
  <p class="muted lead">{m.lead}</p>
  <div class="cards spaced">
    <div class="column"><NextBlockCard {mining} /><EligibilityCard {mining} /><OwnTurnsCard {mining} /></div>
    <div class="column"><PlotsCard next={mining.next_height} /><WinHistoryCard {mining} /></div>
  </div>
{/if}

<style>
  .lead {
    margin-block: var(--gap-2) var(--gap-4);
  }
</style>
