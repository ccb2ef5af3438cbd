<script lang="ts">
  import DoubleSpendChart from '../../attacks/DoubleSpendChart.svelte'
  import SelfishMiningChart from '../../attacks/SelfishMiningChart.svelte'
  import SybilChart from '../../attacks/SybilChart.svelte'
  import ChainFigure from '../../longestChain/ChainFigure.svelte'
  import type { Figure } from './figure'

  /** Draws a lesson's figure that comes from the longest-chain model. */
  let { figure, at = $bindable() }: { figure: Figure; at: number } = $props()
</script>

{#if figure.kind === 'tree'}<ChainFigure trace={figure.trace} bind:at />
{:else if figure.kind === 'doubleSpend'}<DoubleSpendChart
    results={figure.results}
    confirmations={figure.confirmations}
  />
{:else if figure.kind === 'selfishMining'}<SelfishMiningChart results={figure.results} percent={figure.percent} />
{:else if figure.kind === 'sybil'}<SybilChart results={figure.results} />{/if}
