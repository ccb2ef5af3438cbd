<script lang="ts">
  import type { ClassBoard } from '../../bridge/classroom'
  import { classText as c } from '../i18n/classroom'
  import { pauseText } from '../i18n/pause'
  import Blocks from './Blocks.svelte'
  import Halves from './Halves.svelte'
  import Pupils from './Pupils.svelte'
  import { headline, isThisMachine, pauseDetail } from './reading'
  import Result from './Result.svelte'
  import WayIn from './WayIn.svelte'

  /**
   * The projector view of a class. The question, the join instructions and the students keep fixed
   * positions. `remainingMs` is the time left in the running experiment, and `notice` explains why
   * the board is not live.
   */
  let { board, left = null, notice = null }: { board: ClassBoard; left?: number | null; notice?: string | null } = $props()
  const words = $derived(headline(board))
  const here = $derived(board.pupils.filter(({ state }) => state !== 'gone'))
  const isIdle = $derived(!board.question && !board.outcome && !board.experiment && !board.isOver)
  const isEmpty = $derived(isIdle && here.length === 0)
  /**
   * Up to this many students leave enough space for a larger QR code, which scans from further
   * away.
   */
  const ROOMY = 15
  const isOpen = $derived(board.question !== null && board.question.counts === null && board.outcome === null)
</script>

<div class={['wall', board.experiment?.halves && 'torn']}>
  <header>
    <div>
      <h1 tabindex="-1">{words.heading}</h1>
      {#if notice}<p class="notice" role="status">{notice}</p>{:else if words.more}<p>
          {words.more}{#if left !== null}&ensp;<span class="left">{c.left(left)}</span>{/if}
        </p>{/if}
    </div>
    {#if !isEmpty}<WayIn {board} size={isIdle && here.length <= ROOMY ? 'roomy' : 'small'} />{/if}
  </header>
  <main>
    {#if board.paused}<p class="paused" role="status"><strong>{pauseText.heading}</strong> {pauseDetail(board.paused.missing, board.namesHidden)}</p>{/if}
    {#if board.experiment?.halves}
      <Halves {board} halves={board.experiment.halves} />
    {:else if board.outcome || board.question?.counts}
      <Result {board} outcome={board.outcome} question={board.question} />
    {:else if isEmpty}
      <div class="empty">
        <WayIn {board} size="big" />
        <p class={{ notice: isThisMachine(board.address) }}>{isThisMachine(board.address) ? c.onlyHere : c.sameLetters}</p>
      </div>
    {:else}
      {#if isOpen && board.question}
        <ol class="options">
          {#each board.question.options as option, i (i)}<li><span>{String.fromCharCode(65 + i)}</span> {option}</li>{/each}
          <li class="answered">{c.answered(board.question.answers, here.length)}</li>
        </ol>
      {/if}
      <Pupils {board} pupils={board.pupils} />
      {#if !isOpen && board.blocks.length > 0}<div class="chain"><Blocks {board} blocks={board.blocks} /></div>{/if}
    {/if}
  </main>
</div>

<style>
  /*
   * One em is an eightieth of the width of a 16:9 screen, so the whole view scales with the
   * projector.
   */
  .wall {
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
  .torn main {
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
    .wall {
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
