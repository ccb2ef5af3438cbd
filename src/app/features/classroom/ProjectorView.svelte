<script lang="ts">
  import type { ClassBoard } from '../../../bridge/classroom'
  import { classText as c } from '../../i18n/classroom'
  import { pauseText } from '../../i18n/pausedRoom'
  import ClassChain from './ClassChain.svelte'
  import PartitionView from './PartitionView.svelte'
  import StudentGrid from './StudentGrid.svelte'
  import { headline, isLoopbackAddress, pauseDetail } from './boardText'
  import ExperimentResult from './ExperimentResult.svelte'
  import JoinInstructions from './JoinInstructions.svelte'

  /**
   * The projector view of a class. The question, the join instructions and the students keep fixed
   * positions. `remainingMs` is the time left in the running experiment, and `notice` explains why
   * the board is not live.
   */
  let {
    board,
    remainingMs = null,
    notice = null
  }: { board: ClassBoard; remainingMs?: number | null; notice?: string | null } = $props()
  const title = $derived(headline(board))
  const present = $derived(board.pupils.filter(({ state }) => state !== 'gone'))
  const isIdle = $derived(!board.question && !board.outcome && !board.experiment && !board.isOver)
  const isEmpty = $derived(isIdle && present.length === 0)
  /**
   * The maximum number of students at which the screen still has room for a larger QR code. A
   * larger code scans from further away.
   */
  const MAX_STUDENTS_FOR_LARGE_QR = 15
  const isQuestionOpen = $derived(board.question !== null && board.question.counts === null && board.outcome === null)
</script>

<div class={['projector', board.experiment?.halves && 'partitioned']}>
  <header>
    <div>
      <h1 tabindex="-1">{title.heading}</h1>
      {#if notice}<p class="notice" role="status">{notice}</p>{:else if title.more}<p>
          {title.more}{#if remainingMs !== null}&ensp;<span class="left">{c.left(remainingMs)}</span>{/if}
        </p>{/if}
    </div>
    {#if !isEmpty}<JoinInstructions
        {board}
        size={isIdle && present.length <= MAX_STUDENTS_FOR_LARGE_QR ? 'roomy' : 'small'}
      />{/if}
  </header>
  <main>
    {#if board.paused}<p class="paused" role="status">
        <strong>{pauseText.heading}</strong>
        {pauseDetail(board.paused.missing, board.namesHidden)}
      </p>{/if}
    {#if board.experiment?.halves}
      <PartitionView {board} halves={board.experiment.halves} />
    {:else if board.outcome || board.question?.counts}
      <ExperimentResult {board} outcome={board.outcome} question={board.question} />
    {:else if isEmpty}
      <div class="empty">
        <JoinInstructions {board} size="big" />
        <p class={{ notice: isLoopbackAddress(board.address) }}>
          {isLoopbackAddress(board.address) ? c.onlyHere : c.sameLetters}
        </p>
      </div>
    {:else}
      {#if isQuestionOpen && board.question}
        <ol class="options">
          {#each board.question.options as option, i (i)}<li>
              <span>{String.fromCharCode(65 + i)}</span>
              {option}
            </li>{/each}
          <li class="answered">{c.answered(board.question.answers, present.length)}</li>
        </ol>
      {/if}
      <StudentGrid {board} students={board.pupils} />
      {#if !isQuestionOpen && board.blocks.length > 0}<div class="chain">
          <ClassChain {board} blocks={board.blocks} />
        </div>{/if}
    {/if}
  </main>
</div>

<style>
  /*
   * One em is an eightieth of the width of a 16:9 screen, so the whole view scales with the
   * projector.
   */
  .projector {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    gap: 1.4em;
    min-height: 100dvh;
    padding: 1.2em 2.4em 1em;
    font-size: max(13px, min(1.25vw, 2.22vh));
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 2em;
    align-items: start;
  }
  h1 {
    font-size: 2.9em;
    line-height: 1.12;
    letter-spacing: -0.02em;
  }
  header p {
    margin-top: 0.3em;
    color: var(--muted);
    font-size: 1.7em;
  }
  .left {
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  .empty p {
    font-size: 1.5em;
  }
  .notice {
    color: var(--accent);
    font-weight: 700;
  }
  .paused {
    max-width: none;
    padding: 0.5em 0.8em;
    border: 2px solid var(--warn);
    border-radius: 0.6em;
    background: var(--warn-soft);
    font-size: 1.7em;
  }
  main {
    display: grid;
    gap: 1.8em;
    align-content: start;
  }
  .partitioned main {
    gap: 1em;
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    gap: 0.9em;
  }
  .options li {
    display: flex;
    flex: 1 1 auto;
    align-items: center;
    gap: 0.5em;
    padding: 0.4em 0.7em;
    border-radius: 0.6em;
    background: var(--card);
    font-size: 1.75em;
    font-weight: 700;
  }
  .options span {
    display: grid;
    place-items: center;
    width: 1.6em;
    height: 1.6em;
    border-radius: 0.35em;
    background: var(--accent);
    color: var(--on-accent);
  }
  .options .answered {
    flex: 0 1 auto;
    background: none;
    font-size: 1.5em;
  }
  .empty {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 2em;
    min-height: 60vh;
  }
  .chain {
    overflow: hidden;
    align-self: end;
  }
  @media (max-width: 719px) {
    .projector {
      padding: 1em;
    }
    header {
      grid-template-columns: minmax(0, 1fr);
    }
    .chain {
      overflow-x: auto;
    }
  }
</style>
