<script lang="ts">
  import type { ClassBoard, ClassPause } from '#shared/classroom/classroom'
  import { pauseText } from '../i18n/class/pausedRoom'
  import { pauseDetail } from './pauseDetail'

  interface Props {
    pause: ClassPause
    board: ClassBoard
    onrestart: () => void
    onnewroom: () => void
  }
  /** Tells the teacher that the room is paused, and offers a forced restart or a new room. */
  let { pause, board, onrestart, onnewroom }: Props = $props()
  const text = pauseText.restart
  let isConfirming = $state(false)
  const isRestored = $derived(pause.cause === 'restored')
  const effects = $derived(isRestored ? [text.effects[0], pauseText.restoredRisk] : text.effects)
  /** An anchor recovers the room by itself, and no other server can restart it. */
  const offersRestart = $derived(pause.cause === undefined || isRestored)
  const focus = (element: HTMLElement) => element.focus()

  function restart() {
    isConfirming = false
    onrestart()
  }
</script>

<section class="card stack wide" aria-label={pauseText.heading}>
  <div role="status">
    <h2>{pauseText.heading}</h2>
    <p>{pauseDetail(pause, board)}</p>
  </div>
  {#if pause.isDiskFull}
    <p>{pauseText.freeDisk}</p>
  {:else if pause.returned}
    <ul>
      {#each pauseText.afterReturn.effects as sentence (sentence)}<li>{sentence}</li>{/each}
    </ul>
    <div class="actions">
      <button class="button primary" type="button" onclick={restart}>{pauseText.afterReturn.confirm}</button>
      <button class="button" type="button" onclick={onnewroom}>{pauseText.newRoom}</button>
    </div>
  {:else if isConfirming && offersRestart}
    <h3 tabindex="-1" {@attach focus}>{text.title}</h3>
    <ul>
      {#each effects as sentence (sentence)}<li>{sentence}</li>{/each}
    </ul>
    {#if !isRestored}<p>{text.advice}</p>{/if}
    <div class="actions">
      <button class="button" type="button" onclick={() => (isConfirming = false)}>{text.wait}</button>
      <button class="button danger" type="button" onclick={restart}>{text.confirm}</button>
    </div>
  {:else}
    <div class="actions">
      {#if offersRestart}
        <button class="button" type="button" onclick={() => (isConfirming = true)}>{text.open}</button>
      {/if}
      <button class="button" type="button" onclick={onnewroom}>{pauseText.newRoom}</button>
    </div>
  {/if}
</section>

<style>
  section {
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  ul {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
</style>
