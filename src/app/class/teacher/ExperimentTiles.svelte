<script lang="ts">
  import type { ClassBoard, ExperimentName } from '#shared/classroom/classroom'
  import type { Hex } from '#shared/hex'
  import { readinessOf } from '#shared/classroom/readiness'
  import { classText } from '#app/i18n/class/classroom'
  import type { SendCommand } from '../classClient.svelte.ts'
  import PartitionEditor from './PartitionEditor.svelte'
  import ReadinessNotice from './ReadinessNotice.svelte'

  interface Props {
    board: ClassBoard
    /** 0 is idle, 1 collects answers, 2 runs an experiment, and 3 compares. */
    step: number
    /** Whether the room has backing, which a campaign needs. */
    hasBacking: boolean
    picked: ExperimentName | null
    /** The students that the picked experiment affects, or the left half of a split. */
    chosen: Hex[]
    sendCommand: SendCommand
    onask: (name: ExperimentName) => void
    onbegin: (name: ExperimentName) => void
  }
  /** The experiments on offer. The picked one opens, to ask for a prediction or to run. */
  let {
    board,
    step,
    hasBacking,
    picked = $bindable(),
    chosen = $bindable(),
    sendCommand,
    onask,
    onbegin
  }: Props = $props()
  const offered = $derived<readonly ExperimentName[]>(hasBacking ? [...classText.order, 'campaign'] : classText.order)
  const running = $derived(board.experiment)
  const isBusy = $derived(running !== null)
</script>

<section class="stack wide" aria-label={classText.experimentsTitle}>
  <h2>{classText.experimentsTitle}</h2>
  <ul class="tiles">
    {#each offered as name (name)}
      {const { name: title, about: what, options } = $derived(classText.experiments[name])}
      <li
        class={[
          'card',
          picked === name && 'picked',
          picked === name && name === 'split' && !isBusy && 'wide',
          running?.name === name && 'running'
        ]}
      >
        <button
          class="tile"
          type="button"
          aria-pressed={picked === name}
          disabled={isBusy}
          onclick={() => ((picked = picked === name ? null : name), (chosen = []))}
        >
          <strong>{title}</strong><span class="small muted">{what}</span>
        </button>
        {#if picked === name && !isBusy}
          {const isAsked = $derived(step === 1 && board.question?.about === name)}
          {const hasPrediction = $derived(options.length > 0)}
          {const warning = $derived(isAsked ? null : readinessOf(name, board, chosen))}
          {#if name === 'split'}<PartitionEditor {board} bind:left={chosen} />{/if}
          {#if warning}<ReadinessNotice {board} {sendCommand} unready={warning} />{/if}
          <!-- After the first step, the lesson card has the highlighted button. -->
          <div class="actions">
            {#if hasPrediction && !isAsked}
              <button class={['button', { primary: step === 0 }]} type="button" onclick={() => onask(name)}>
                {classText.askIt}
              </button>
            {/if}
            <button
              class={['button', { primary: step === 0 && !hasPrediction }]}
              type="button"
              onclick={() => onbegin(name)}
            >
              {classText.doIt}
            </button>
          </div>
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  .tiles {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(15rem, 1fr));
    gap: var(--gap-3);
  }
  .tiles li {
    display: grid;
    gap: var(--gap-2);
    align-content: start;
    padding: var(--gap-2);
  }
  .wide {
    grid-column: 1 / -1;
  }
  .tile {
    display: grid;
    gap: 2px;
    min-height: 64px;
    padding: var(--gap-2);
    border: 0;
    background: none;
    text-align: start;
  }
  .tile:disabled {
    color: var(--muted);
    cursor: not-allowed;
  }
  .picked,
  .running {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
