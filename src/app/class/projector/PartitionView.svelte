<script lang="ts">
  import type { ClassBoard, PartitionSide } from '#shared/classroom/classroom'
  import { classAppText } from '#app/i18n/class/classApps'
  import { classText } from '#app/i18n/class/classroom'
  import { splitAppText } from '#app/i18n/class/splitApp'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { quorumHindrance } from '../boardText.ts'
  import ClassChain from './ClassChain.svelte'
  import StudentGrid from './StudentGrid.svelte'

  /**
   * Shows both halves of a partitioned room, with their blocks, their students and whether they
   * have a quorum. Beside an application, the view is narrow and leaves out the students. With
   * `app`, each half's copy of that application takes their place.
   */
  let {
    board,
    halves,
    isNarrow,
    app
  }: {
    board: ClassBoard
    halves: readonly [PartitionSide, PartitionSide]
    isNarrow: boolean
    app?: ClassBoard['app']
  } = $props()
  const waiting = $derived(board.app?.waiting)
  /** Where votes have different weights, a missing vote is not a missing student. */
  const hasEqualVotes = $derived(board.pupils.every(({ weight }) => weight === undefined))
  /** The most empty seats that are drawn, which is a quorum of the largest validator set. */
  const MAX_EMPTY_SEATS = 86
</script>

<div class={['halves', { narrow: isNarrow, 'with-apps': app !== undefined }]}>
  {#each halves as half, i (i)}
    {const students = $derived(board.pupils.filter(({ part }) => part === (i === 0 ? 'left' : 'right')))}
    {const missing = $derived(half.finals > 0 ? 0 : Math.max(0, board.needed - half.voters))}
    {const waitingCount = $derived(waiting?.[i === 0 ? 'left' : 'right'])}
    {const actions = $derived(app?.halves?.[i] ?? [])}
    {const notShown = $derived(
      app ? (waitingCount ?? 0) - actions.filter(({ final }) => final === undefined).length : 0
    )}
    {const hindrance = $derived(quorumHindrance(board, i))}
    <section>
      <h2>{classText.halves[i]} <span>{classText.ofVotes(half.voters, board.voters)}</span></h2>
      {#if app}
        <div class="app">
          {#await import('../apps/HalfApp.svelte') then { default: HalfApp }}
            {#key app.launch}
              <HalfApp
                {app}
                {board}
                {half}
                {actions}
                title={splitAppText.frameTitle(app.title, classText.halves[i]!)}
              />
            {/key}
          {:catch}
            <FailedPart />
          {/await}
        </div>
      {/if}
      <ClassChain
        {board}
        blocks={half.blocks}
        slots={app ? 2 : isNarrow ? 3 : 4}
        shared={{ height: half.sharedHeight }}
      />
      {#if !isNarrow && !app}
        <p class="note" style:visibility={half.blocks.every(({ final }) => final) ? 'hidden' : null}>
          {classText.tentative}
        </p>
        <StudentGrid
          {board}
          {students}
          emptySeats={hasEqualVotes && missing <= MAX_EMPTY_SEATS ? missing : 0}
          showsServer={half.hasServer}
          isHalf
        />
      {/if}
      {#if waitingCount !== undefined}
        <p class="waiting">
          {classAppText.waiting(waitingCount)}
          {#if notShown > 0}<small>{splitAppText.notShown(notShown)}</small>{/if}
        </p>
      {/if}
      <div class="quorum">
        {#if hindrance !== null}
          <p class="cannot"><span aria-hidden="true">✕</span> {classText.cannotFinal}</p>
          <p class="why">{hindrance}</p>
        {:else if missing === 0}
          <p class="can"><span aria-hidden="true">✓</span> {classText.canFinal}</p>
          <p class="why">{classText.enough(board.needed)}</p>
        {:else}
          <p class="cannot"><span aria-hidden="true">✕</span> {classText.cannotFinal}</p>
          <p class="why">{classText.missing(board.needed, half.voters)}</p>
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
    color: var(--warn);
    font-size: 3em;
  }
  .waiting small {
    color: var(--muted);
    font-size: 0.6em;
    font-weight: 400;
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
    font-size: 2em;
  }
  .narrow .divider {
    display: none;
  }
  .with-apps section {
    grid-template: auto minmax(0, 1fr) auto / repeat(6, minmax(0, 1fr));
    gap: 0.4em 0.8em;
    align-items: center;
  }
  .with-apps h2 {
    grid-area: 1 / 1 / auto / -1;
    font-size: 1.7em;
  }
  .with-apps .waiting {
    grid-area: 1 / 1 / auto / -1;
    justify-self: end;
    font-size: 1.5em;
  }
  .app {
    grid-area: 2 / 1 / auto / -1;
    align-self: stretch;
    min-height: 0;
  }
  .with-apps section > :global(ol) {
    grid-area: 3 / 1 / auto / 3;
    font-size: 0.8em;
  }
  .with-apps .quorum {
    grid-area: 3 / 3 / auto / -1;
    font-size: 0.8em;
    text-wrap: balance;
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
    .with-apps section {
      display: flex;
      flex-direction: column;
      align-items: stretch;
    }
    .app {
      height: 20rem;
    }
  }
</style>
