<script lang="ts">
  import type { ClassBoard, PartitionSide } from '#bridge/classroom/classroom'
  import { classAppText } from '#app/i18n/classroom/classApps'
  import { classText as c } from '#app/i18n/classroom/classroom'
  import { isQuorumAsleep } from '../boardText'
  import ClassChain from './ClassChain.svelte'
  import StudentGrid from './StudentGrid.svelte'

  /**
   * Shows both halves of a partitioned room, with their blocks, their students and whether they
   * have a quorum. Beside an application, the view is narrow and leaves out the students.
   */
  let {
    board,
    halves,
    isNarrow
  }: { board: ClassBoard; halves: readonly [PartitionSide, PartitionSide]; isNarrow: boolean } = $props()
  const waiting = $derived(board.app?.waiting)
  /** Where votes have different weights, a missing vote is not a missing student. */
  const hasEqualVotes = $derived(board.pupils.every(({ weight }) => weight === undefined))
  /** The most empty seats that are drawn, which is a quorum of the largest validator set. */
  const MAX_EMPTY_SEATS = 86
</script>

<div class={['halves', { narrow: isNarrow }]}>
  {#each halves as half, i (i)}
    {@const students = board.pupils.filter(({ part }) => part === (i === 0 ? 'left' : 'right'))}
    {@const missing = half.finals > 0 ? 0 : Math.max(0, board.needed - half.voters)}
    <section>
      <h2>{c.halves[i]} <span>{c.ofVotes(half.voters, board.voters)}</span></h2>
      <ClassChain {board} blocks={half.blocks} slots={isNarrow ? 3 : 4} shared={{ height: half.sharedHeight }} />
      {#if !isNarrow}
        <p class="note">{c.tentative}</p>
        <StudentGrid {board} {students} emptySeats={hasEqualVotes && missing <= MAX_EMPTY_SEATS ? missing : 0} isHalf />
      {/if}
      <div>
        {#if waiting}<p class="waiting">{classAppText.waiting(i === 0 ? waiting.left : waiting.right)}</p>{/if}
        {#if isQuorumAsleep(board, i)}
          <p class="cannot"><span aria-hidden="true">✕</span> {c.cannotFinal}</p>
          <p class="why">{c.quorumAsleep(board.needed)}</p>
        {:else if missing === 0}
          <p class="can"><span aria-hidden="true">✓</span> {c.canFinal}</p>
          <p class="why">{c.enough(board.needed)}</p>
        {:else}
          <p class="cannot"><span aria-hidden="true">✕</span> {c.cannotFinal}</p>
          <p class="why">{c.missing(board.needed, half.voters)}</p>
        {/if}
      </div>
    </section>
  {/each}
  <svg class="divider" viewBox="0 0 40 600" preserveAspectRatio="none" aria-hidden="true">
    <path d="M18 0 32 46 12 92 34 150 10 206 36 262 8 330 34 384 14 440 32 498 12 552 24 600" />
  </svg>
</div>

<style>
  .halves {
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1fr);
    gap: 4em;
  }
  section {
    display: grid;
    grid-template: auto auto auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.4em;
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
  .waiting {
    margin-bottom: 0.2em;
    color: var(--warn);
    font-size: 3em;
  }
  .note {
    color: var(--muted);
    font-size: 1.1em;
    font-weight: 400;
  }
  .can span {
    color: var(--good);
  }
  .cannot span {
    color: var(--warn);
  }
  .why {
    color: var(--muted);
    font-size: 1.45em;
    font-weight: 400;
  }
  .divider {
    position: absolute;
    inset: 0 auto 0 calc(50% - 1.2em);
    width: 2.4em;
    height: 100%;
    fill: none;
    stroke: var(--text);
    stroke-width: 12;
    animation: divider 0.6s ease-in;
  }
  .narrow {
    grid-template: 1fr 1fr / minmax(0, 1fr);
    gap: 0.6em;
    font-size: 0.85em;
  }
  .narrow section {
    grid-template-rows: none;
    align-content: start;
    padding-top: 0.4em;
    border-top: 0.4em dashed var(--text);
  }
  .narrow section:first-child {
    border-top: 0;
  }
  .narrow .waiting {
    margin: 0;
    font-size: 2em;
  }
  .narrow .divider {
    display: none;
  }
  @keyframes divider {
    from {
      clip-path: inset(0 0 100% 0);
    }
  }
  @media (max-width: 719px) {
    .halves {
      grid-template: none / minmax(0, 1fr);
      gap: 2em;
    }
    .divider {
      display: none;
    }
  }
</style>
