<script lang="ts">
  import type { BlockView } from '#shared/views/chain'
  import { votesText as text } from '../../i18n/chain/blockVotes.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { clockTime } from '../../i18n/format.ts'
  import { dragFromAnywhere } from '../../ui/dragFromAnywhere.ts'

  /**
   * A slider over the recent heights. Each height has a bar for its share of the votes, so a period
   * in which validators were missing shows as a dip.
   */
  let {
    blocks,
    height,
    valueText,
    onchoose
  }: {
    /** One block per height, oldest first. */
    blocks: readonly BlockView[]
    height: number
    valueText: string
    onchoose: (height: number) => void
  } = $props()

  const [first, last] = $derived([blocks[0]!, blocks.at(-1)!])
  const share = ({ notarisedWeight, totalWeight }: BlockView) =>
    totalWeight > 0 ? Math.min(1, notarisedWeight / totalWeight) : 0
</script>

<div>
  <div class="track">
    <div class="heights" aria-hidden="true">
      {#each blocks as block (block.height)}
        <div class={['height', { chosen: block.height === height }]}>
          <span class="proposer"><Avatar publicKey={block.proposer} size="1.1rem" /></span>
          <span class="column"><i class={{ short: share(block) < 1 }} style:height="{100 * share(block)}%"></i></span>
        </div>
      {/each}
    </div>
    <input
      type="range"
      min={first.height}
      max={last.height}
      value={height}
      aria-label={text.slider}
      aria-valuetext={valueText}
      {@attach dragFromAnywhere}
      oninput={({ currentTarget }) => onchoose(currentTarget.valueAsNumber)}
    />
  </div>
  <p class="axis small muted">
    <span>#{first.height}<span class="time">, {clockTime(first.timestamp)}</span></span>
    <span>{text.bars}</span>
    <span>#{last.height}<span class="time">, {clockTime(last.timestamp)}</span></span>
  </p>
</div>

<style>
  .track {
    position: relative;
    padding-bottom: 0.7rem;
  }
  .track:has(:focus-visible) {
    border-radius: 4px;
    outline: 3px solid var(--accent);
    outline-offset: 3px;
  }
  .heights {
    display: flex;
  }
  .height {
    position: relative;
    display: grid;
    flex: 1 1 0;
    grid-template-columns: minmax(0, 1fr);
    min-width: 0;
    border-radius: 5px;
  }
  .proposer {
    display: grid;
    place-content: center;
    height: 1.5rem;
  }
  .column {
    position: relative;
    display: grid;
    align-items: end;
    height: 2.1rem;
    padding-inline: 12%;
    border-bottom: 1px solid var(--edge);
  }
  .column::after {
    content: '';
    position: absolute;
    inset: 33.3% 0 auto;
    border-top: 1px solid var(--muted);
  }
  i {
    border-radius: 3px 3px 0 0;
    background: color-mix(in oklab, var(--good) 45%, var(--card));
  }
  .short {
    background: color-mix(in oklab, var(--warn) 70%, var(--card));
  }
  .chosen {
    z-index: 1;
    outline: 2px solid var(--accent);
  }
  .chosen::after {
    content: '';
    position: absolute;
    inset: auto auto -0.8rem calc(50% - 0.6rem);
    box-sizing: border-box;
    border: 0.6rem solid var(--accent);
    border-radius: 50%;
  }
  /* The native control handles pointers and keys. The outline of the chosen height is its thumb. */
  input {
    position: absolute;
    z-index: 2;
    inset: 0;
    height: 100%;
    margin: 0;
    padding: 0;
    border: 0;
    opacity: 0;
    cursor: pointer;
    touch-action: pan-y;
  }
  .axis {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-2);
    margin-top: var(--gap-2);
    text-align: center;
  }
  @media (max-width: 899px) {
    .proposer,
    .time {
      display: none;
    }
  }
</style>
