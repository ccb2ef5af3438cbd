<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { BLOCK_INTERVALS_MS } from '#shared/rooms/roomSettings'

  /** Tells the teacher that the room keeps dropping voters, and offers slower blocks. */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()
  const text = teacherText.overload
  const slower = $derived(BLOCK_INTERVALS_MS.find(ms => ms > board.blockIntervalMs))
  let isRequested = $state(false)

  async function slowDown(blockIntervalMs: number) {
    isRequested = await sendCommand({ kind: 'rules', family: board.family, blockIntervalMs })
  }
</script>

<div class="caution stack" role="status">
  <p><strong>{text.heading}</strong> {text.cause}</p>
  <!-- A change of pace needs a final block, so it cannot end a pause. -->
  {#if slower === undefined || board.paused}
    <p>{text.lightenLoad}</p>
  {:else}
    <p class="flow">
      <button class="button primary" type="button" onclick={() => slowDown(slower)}>{text.slowDown(slower)}</button>
      {#if isRequested}{classText.changing}{/if}
    </p>
  {/if}
</div>
