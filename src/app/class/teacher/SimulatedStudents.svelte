<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import type { SimulationView } from '#shared/classroom/simulatedStudents'
  import { simulatedText as text } from '#app/i18n/class/simulatedStudents'
  import SettingCheckbox from './SettingCheckbox.svelte'
  import SimulatedProgress from './SimulatedProgress.svelte'
  import type { SendCommand } from '../classClient.svelte.ts'

  /** Lets the teacher add simulated students and remove them again. */
  let { board, simulated, sendCommand }: { board: ClassBoard; simulated: SimulationView; sendCommand: SendCommand } =
    $props()
  const { count, max, obstacle, failure, isSociable } = $derived(simulated)
  const isLocked = $derived(board.experiment !== null || board.isOver)
  const isFull = $derived(count >= max)
  let extra = $state(untrack(() => Math.min(5, max) || 1))

  function add(event: SubmitEvent) {
    event.preventDefault()
    void sendCommand({ kind: 'simulate', count: count + extra })
  }
</script>

<section class="card stack" aria-label={text.title}>
  <h2>{text.title}</h2>
  {#if obstacle !== null}
    <p class="small muted">{text.obstacles[obstacle]}</p>
  {:else}
    <p class="small muted">{text.about}</p>
    <form class="actions" onsubmit={add}>
      <input
        type="number"
        min="1"
        max={max - count}
        required
        aria-label={text.howMany}
        disabled={isLocked || isFull}
        bind:value={extra}
      />
      <button class="button" type="submit" disabled={isLocked || isFull}>{text.add}</button>
      <button
        class="button"
        type="button"
        disabled={isLocked || count === 0}
        onclick={() => sendCommand({ kind: 'simulate', count: 0 })}
      >
        {text.removeAll}
      </button>
    </form>
    {#if isSociable !== undefined}
      <SettingCheckbox
        label={text.sociable}
        isOn={isSociable}
        isSmall
        disabled={board.isOver}
        onchange={on => sendCommand({ kind: 'sociable', on })}
      />
    {/if}
    <div role="status">
      {#if isLocked}
        <p class="small muted">{board.isOver ? text.over : text.busy}</p>
      {:else}
        {#if count > 0}<SimulatedProgress {board} />{/if}
        {#if isFull || extra > max - count}<p class="small muted">{text.full(simulated)}</p>{/if}
      {/if}
    </div>
    {#if failure !== null}<p class="small error" role="alert">{text.failed(failure)}</p>{/if}
  {/if}
</section>

<style>
  input[type='number'] {
    width: 4.5rem;
  }
</style>
