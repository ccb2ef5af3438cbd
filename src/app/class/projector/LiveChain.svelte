<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import ClassChain from './ClassChain.svelte'

  /** Shows the newest blocks of the host's node, and the votes that it has verified for one. */
  let { board, isNarrow }: { board: ClassBoard; isNarrow: boolean } = $props()
  /** Leaves room for the last final blocks while the room waits for a quorum. */
  const MAX_TENTATIVE_BLOCKS = 3
  const blocks = $derived([...board.blocks, ...(board.tentative ?? []).slice(0, MAX_TENTATIVE_BLOCKS)])
  const { tally } = $derived(board)
</script>

<div class="chain">
  <ClassChain {board} {blocks} slots={isNarrow ? 3 : 5} />
  {#if tally}
    <div class={['tally', tally.status]}>
      <p>{classText.tally(tally)}</p>
      {#if tally.status !== 'checkpoint'}
        <div class="bar" aria-hidden="true">
          <span class="votes" style:width="{(100 * tally.votes) / tally.total}%"></span>
          <span class="quorum" style:left="{(100 * tally.needed) / tally.total}%"></span>
        </div>
        <p class="needed">
          {classText.votesNeeded(tally.needed)} {tally.status === 'final' ? classText.laterVotes : ''}
        </p>
      {/if}
    </div>
  {/if}
</div>

<style>
  .chain {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.8em 2em;
  }
  .chain > :global(ol) {
    flex: 1 1 40em;
    min-width: 0;
  }
  .tally {
    display: grid;
    flex: 0 1 30em;
    gap: 0.25em;
  }
  p {
    font-size: 1.35em;
    font-weight: 700;
    line-height: 1.2;
  }
  .bar {
    position: relative;
    height: 1.1em;
    border-radius: 0.3em;
    background: var(--line);
  }
  .votes {
    display: block;
    height: 100%;
    border-radius: inherit;
    background: var(--good);
    transition: width 0.42s;
  }
  .waiting .votes {
    background: var(--warn);
  }
  .quorum {
    position: absolute;
    inset-block: -0.25em;
    width: 0.3em;
    outline: 0.12em solid var(--ground);
    background: var(--accent);
    translate: -50%;
  }
  .needed {
    color: var(--accent);
    font-size: 1.2em;
  }
</style>
