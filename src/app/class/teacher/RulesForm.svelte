<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import { FAMILIES } from '#app/i18n/room/families'
  import { describeRules } from '#app/ui/familyText'
  import { BLOCK_INTERVALS_MS } from '#shared/rooms/roomSettings'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { Mirror } from './mirror.svelte.ts'

  /** Lets the teacher change the room's family and block interval. */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()

  type Rules = Pick<ClassBoard, 'family' | 'blockIntervalMs'>
  const { blockIntervalMs: currentInterval, family: currentFamily } = $derived(board)
  const inForce = $derived<Rules>({ family: currentFamily, blockIntervalMs: currentInterval })
  const families = $derived([...new Set([...Object.keys(FAMILIES), currentFamily])])
  const intervals = $derived([...new Set([...BLOCK_INTERVALS_MS, currentInterval])].sort((a, b) => a - b))
  /** The latest change that the host has accepted, and the rules that it was to replace. It takes a few blocks. */
  let accepted = $state.raw<{ from: Rules; to: Rules } | null>(null)
  const isInForce = $derived(accepted?.to.family === currentFamily && accepted.to.blockIntervalMs === currentInterval)
  const isUnderWay = $derived(accepted?.from === inForce && !isInForce)
  const rules = new Mirror(
    () => (isUnderWay ? accepted!.to : inForce),
    async to => {
      const from = inForce
      accepted = (await sendCommand({ kind: 'rules', ...to })) ? { from, to } : null
    }
  )

  function changeRules(event: SubmitEvent) {
    event.preventDefault()
    void rules.choose(rules.shown)
  }
</script>

<form class="stack" onsubmit={changeRules}>
  <label>
    {classText.family}
    <select bind:value={() => rules.shown.family, family => (rules.shown = { ...rules.shown, family })}>
      {#each families as name (name)}
        <option value={name}>
          {describeRules({ family: name, mode: '' })}
        </option>
      {/each}
    </select>
  </label>
  <label>
    {classText.pace}
    <select
      bind:value={
        () => rules.shown.blockIntervalMs, blockIntervalMs => (rules.shown = { ...rules.shown, blockIntervalMs })
      }
    >
      {#each intervals as ms (ms)}<option value={ms}>{ms / 1000} s</option>{/each}
    </select>
  </label>
  <p class="flow">
    <button class="button primary" type="submit">{classText.change}</button>
    <span role="status">{accepted === null ? '' : isInForce ? classText.changed : classText.changing}</span>
  </p>
</form>

<style>
  label {
    display: grid;
    gap: var(--gap-1);
    font-weight: 600;
  }
</style>
