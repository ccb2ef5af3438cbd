<script lang="ts">
  import type { ClassBoard, ClassPause } from '#shared/classroom/classroom'
  import { pauseText } from '../i18n/class/pausedRoom.ts'
  import Confirmation from '../ui/Confirmation.svelte'
  import { pauseDetail } from './pauseDetail.ts'

  interface Props {
    pause: ClassPause
    board: ClassBoard
    onrestart: () => void
    onnewchain: () => Promise<unknown>
  }
  /** Tells the teacher that the room is paused, and how to lose nothing. Only then does it offer the other remedies. */
  let { pause, board, onrestart, onnewchain }: Props = $props()
  const text = pauseText.restart
  let isConfirming = $state(false)
  let newChain = $state<'asked' | 'starting' | null>(null)
  const isRestored = $derived(pause.cause === 'restored')
  const effects = $derived(isRestored ? [text.effects[0], pauseText.restoredRisk] : text.effects)
  /** A room whose anchor has its seat resumes by itself, unless that anchor was restored. */
  const needsRemedy = $derived(pause.cause === undefined || isRestored)
  const lossless = $derived.by(() => {
    if (isRestored) return pauseText.lossless.newestData
    return pause.returned ? pauseText.lossless.oldPages : pauseText.lossless.students
  })
  const focus = (element: HTMLElement) => element.focus()

  function restart() {
    isConfirming = false
    onrestart()
  }
  async function startNewChain() {
    newChain = 'starting'
    await onnewchain()
    newChain = null
  }
</script>

<section class="card stack wide" aria-label={pauseText.heading}>
  <div role="status">
    <h2>{pauseText.heading}</h2>
    <p>{pauseDetail(pause, board)}</p>
  </div>
  {#if pause.isDiskFull}
    <p>{pauseText.freeDisk}</p>
  {:else if isConfirming && needsRemedy}
    <h3 tabindex="-1" {@attach focus}>{text.title}</h3>
    <ul>
      {#each effects as sentence (sentence)}<li>{sentence}</li>{/each}
    </ul>
    <div class="actions">
      <button class="button" type="button" onclick={() => (isConfirming = false)}>{text.wait}</button>
      <button class="button danger" type="button" onclick={restart}>{text.confirm}</button>
    </div>
  {:else if needsRemedy}
    <p>{lossless}</p>
    <h3 class="otherwise">{pauseText.otherwise}</h3>
    <div class="remedies">
      <div class="remedy">
        {#if pause.returned}
          <p>{pauseText.afterReturn.loss}</p>
          <button class="button" type="button" onclick={restart}>{pauseText.afterReturn.confirm}</button>
        {:else}
          <p>{isRestored ? pauseText.losses.restoredRestart : pauseText.losses.restart}</p>
          <button class="button" type="button" onclick={() => (isConfirming = true)}>{text.open}</button>
        {/if}
      </div>
      <div class="remedy">
        <p>{pauseText.losses.newChain}</p>
        <button class="button" type="button" disabled={newChain === 'starting'} onclick={() => (newChain = 'asked')}>
          {newChain === 'starting' ? pauseText.newChain.starting : pauseText.newChain.open}
        </button>
      </div>
    </div>
    {#if newChain === 'asked'}
      <Confirmation
        name={pauseText.newChain.name}
        labels={pauseText.newChain}
        isDestructive
        onyes={startNewChain}
        onno={() => (newChain = null)}
      >
        <p>{pauseText.newChain.sure}</p>
      </Confirmation>
    {/if}
  {/if}
</section>

<style>
  section {
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  .otherwise {
    padding-top: var(--gap-3);
    border-top: 1px solid var(--warn);
  }
  .remedies {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: var(--gap-4);
  }
  .remedy {
    display: grid;
    align-content: space-between;
    justify-items: start;
    gap: var(--gap-2);
  }
  .remedy p {
    font-size: var(--step-small);
  }
  ul {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
</style>
