<script lang="ts">
  import type { ClassBoard, PartitionSide } from '../../../bridge/classroom'
  import { classText as c } from '../../i18n/classroom'
  import ClassChain from './ClassChain.svelte'
  import StudentGrid from './StudentGrid.svelte'

  /**
   * Shows both halves of a partitioned room, with their blocks, their students and whether they
   * have a quorum.
   */
  let { board, halves }: { board: ClassBoard; halves: readonly [PartitionSide, PartitionSide] } = $props()
  const MAX_BLOCKS_SHOWN = 3
</script>

<div class="halves">
  {#each halves as half, i (i)}
    {@const students = board.pupils.filter(({ part }) => part === (i === 0 ? 'left' : 'right'))}
    <section>
      <h2>{c.halves[i]} <span>{c.ofVotes(half.voters, board.voters)}</span></h2>
      <ClassChain {board} blocks={half.blocks.slice(-MAX_BLOCKS_SHOWN)} firstLabel={c.lastOfAll} />
      <StudentGrid {board} {students} minSlots={board.needed} showsStates={false} />
      <p class="can"><span aria-hidden="true">✓</span> {c.canMake}</p>
      {#if half.voters >= board.needed}
        <p class="can"><span aria-hidden="true">✓</span> {c.canFinal}</p>
        <p class="why">{c.enough(board.needed)}</p>
      {:else}
        <p class="cannot"><span aria-hidden="true">✕</span> {c.cannotFinal}</p>
        <p class="why">{c.missing(board.needed, half.voters)}</p>
      {/if}
    </section>
  {/each}
  <svg class="divider" viewBox="0 0 40 600" preserveAspectRatio="none" aria-hidden="true"
    ><path d="M18 0 32 46 12 92 34 150 10 206 36 262 8 330 34 384 14 440 32 498 12 552 24 600" /></svg
  >
</div>

<style>
  .halves {
    position: relative;
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 4em;
  }
  section {
    display: grid;
    gap: 0.8em;
    align-content: start;
    min-width: 0;
  }
  h2 {
    font-size: 2em;
  }
  h2 span {
    color: var(--muted);
    font-weight: 400;
  }
  p {
    font-size: 1.9em;
    font-weight: 700;
    line-height: 1.2;
  }
  p + p {
    margin-top: -0.35em;
  }
  .can span {
    color: var(--good);
  }
  .cannot span {
    color: var(--bad);
  }
  .why {
    padding-inline-start: 1.4em;
    color: var(--muted);
    font-size: 1.6em;
    font-weight: 400;
  }
  .divider {
    position: absolute;
    inset: -2em auto -2em calc(50% - 1.2em);
    width: 2.4em;
    height: calc(100% + 4em);
    fill: none;
    stroke: var(--text);
    stroke-width: 12;
    animation: divider 0.6s ease-in;
  }
  @keyframes divider {
    from {
      clip-path: inset(0 0 100% 0);
    }
  }
  @media (max-width: 719px) {
    .halves {
      grid-template-columns: minmax(0, 1fr);
      gap: 2em;
    }
    .divider {
      display: none;
    }
  }
</style>
