<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText as c } from '#app/i18n/class/classroom'
  import { FAMILIES } from '#app/i18n/room/families'
  import { describeRules } from '#app/ui/familyText'
  import { BLOCK_INTERVALS_MS } from './blockIntervals'
  import type { SendCommand } from '../classClient.svelte'

  /** Lets the teacher change the room's family and block interval. */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()

  const { blockIntervalMs: currentInterval, family: currentFamily } = $derived(board)
  // The menus follow the rules in force, and keep the teacher's choice until those change.
  let family = $derived(currentFamily)
  let blockIntervalMs = $derived(currentInterval)
  const families = $derived([...new Set([...Object.keys(FAMILIES), currentFamily])])
  const intervals = $derived([...new Set([...BLOCK_INTERVALS_MS, currentInterval])].sort((a, b) => a - b))
  let requested = $state.raw<Pick<ClassBoard, 'family' | 'blockIntervalMs'> | null>(null)
  const isInForce = $derived(requested?.family === currentFamily && requested.blockIntervalMs === currentInterval)

  async function changeRules(event: SubmitEvent) {
    event.preventDefault()
    const change = { family, blockIntervalMs }
    requested = (await sendCommand({ kind: 'rules', ...change })) ? change : null
  }
</script>

<form class="stack" onsubmit={changeRules}>
  <label>
    {c.family}
    <select bind:value={family}>
      {#each families as name (name)}
        <option value={name}>
          {describeRules({ family: name, mode: '' })}
        </option>
      {/each}
    </select>
  </label>
  <label>
    {c.pace}
    <select bind:value={blockIntervalMs}>
      {#each intervals as ms (ms)}<option value={ms}>{ms / 1000} s</option>{/each}
    </select>
  </label>
  <p class="flow">
    <button class="button primary" type="submit">{c.change}</button>
    <span role="status">{requested === null ? '' : isInForce ? c.changed : c.changing}</span>
  </p>
</form>

<style>
  label {
    display: grid;
    gap: var(--gap-1);
    font-weight: 600;
  }
</style>
