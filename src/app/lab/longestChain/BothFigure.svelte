<script lang="ts">
  import { chainText } from '#app/i18n/lab/longestChain'
  import { partitionAt } from '../moment.ts'
  import { bftStats, hasQuorum, narrateBoth, type BothRuns } from './bothRuns.ts'
  import { chainMomentAt, chainStats, partitionsOf } from './chainStats.ts'
  import ProtocolLane, { type LaneBlock } from './ProtocolLane.svelte'
  import TimeTrack from '../TimeTrack.svelte'
  import './blockLegend.css'

  /**
   * One script under BFT and under longest chain, on one time axis that is also the slider. Get
   * `runs` from `simulateBoth`, and a caption from `bothOutcome`. It needs an `AvatarProvider`
   * above it.
   */
  let { runs, at = $bindable() }: { runs: BothRuns; at: number } = $props()

  const { both: text } = chainText
  const { chain, bft } = $derived(runs)

  function sideOf(node: number, time: number): number {
    const partition = partitionAt(chain.script, time)
    return partition === null ? 0 : partition.left.includes(node) ? -1 : 1
  }
  const bftBlocks = $derived(
    bft.finalBlocks.map(({ height, proposer, firstNode: node, finalAt }, i): LaneBlock => ({
      id: i + 1,
      parent: i,
      height,
      miner: proposer,
      at: finalAt,
      side: sideOf(node, finalAt),
      look: finalAt > at ? 'future' : 'final'
    }))
  )
  const chainBlocks = $derived.by(() => {
    const { status } = chainMomentAt(chain, at)
    return chain.blocks.slice(1).map((block): LaneBlock => ({
      ...block,
      at: block.minedAt,
      side: sideOf(block.miner, block.minedAt),
      look: block.minedAt > at ? 'future' : status[block.id] === 'stale' ? 'dropped' : 'mined'
    }))
  })
  const { finalised, conflicts } = $derived(bftStats(runs, at))
  const { height, stale } = $derived(chainStats(chain, at))
</script>

<figure class="stack">
  <TimeTrack
    until={chain.until}
    partitions={partitionsOf(chain.script)}
    {at}
    valueText={narrateBoth(runs, at)}
    onseek={time => (at = time)}
  >
    {#snippet children(x)}
      <ProtocolLane
        title={text.bft}
        status={text.bftStatus(finalised, conflicts)}
        blocks={bftBlocks}
        trace={chain}
        {x}
        cutLabel={time => (hasQuorum(runs, time) ? null : text.noQuorum(bft.quorum))}
      />
      <div class="second">
        <ProtocolLane
          title={text.chain}
          status={text.chainStatus(height, stale)}
          blocks={chainBlocks}
          trace={chain}
          {x}
        />
      </div>
    {/snippet}
  </TimeTrack>
  <ul class="block-legend" aria-label={chainText.legend.label}>
    {#each Object.entries(text.legend) as [look, meaning] (look)}
      <li><i class={look}></i>{meaning}</li>
    {/each}
  </ul>
</figure>

<style>
  .second {
    padding-bottom: var(--gap-2);
    border-top: 1px solid var(--line);
  }
</style>
