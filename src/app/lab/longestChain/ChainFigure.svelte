<script lang="ts">
  import type { ChainTrace } from '#shared/lab/longestChain'
  import { narrateChain } from './chainNarration'
  import ChainSlider from './ChainSlider.svelte'
  import { chainMomentAt } from './chainStats'
  import ChainTree from './ChainTree.svelte'
  import TreeLegend from './TreeLegend.svelte'

  /**
   * A self-contained figure of a run with honest miners: a caption, the block tree and a slider.
   * Choosing a block numbers its confirmations. It needs an `AvatarProvider` above it.
   */
  let {
    trace,
    at = $bindable(),
    selected = $bindable(null)
  }: { trace: ChainTrace; at: number; selected?: number | null } = $props()

  const { headline, note } = $derived(narrateChain(trace, chainMomentAt(trace, at)))
</script>

<figure class="stack">
  <figcaption><b class="below">{headline}</b><span class="muted small">{note}</span></figcaption>
  <ChainTree {trace} {at} {selected} onselect={block => (selected = block === selected ? null : block)} />
  <ChainSlider {trace} {at} valueText={headline} onseek={time => (at = time)} />
  <TreeLegend />
</figure>

<style>
  /* Reserves room for a wrapped caption, so that the slider stays under the pointer. */
  @media (max-width: 719px) {
    figcaption {
      min-height: 5lh;
    }
  }
</style>
