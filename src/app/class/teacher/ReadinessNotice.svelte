<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import type { Unready } from '#shared/classroom/readiness'
  import { classText } from '#app/i18n/class/classroom'
  import { simulatedText } from '#app/i18n/class/simulatedStudents'
  import { lockedCount } from '../classStatus.ts'
  import { simulatedProgress } from './simulatedProgress.ts'
  import SimulatedProgress from './SimulatedProgress.svelte'
  import type { SendCommand } from '../classClient.svelte.ts'

  /**
   * Tells the teacher why an experiment cannot show its point, and how many more voters it needs.
   * It advises unlocking phones, and offers simulated students for the rest.
   * `isGeneral` is set while no experiment is selected.
   */
  let {
    board,
    unready,
    isGeneral = false,
    sendCommand
  }: { board: ClassBoard; unready: Unready; isGeneral?: boolean; sendCommand: SendCommand } = $props()
  const { missingVoters, obstacle } = $derived(unready)
  const { count, voting, starting } = $derived(simulatedProgress(board))
  const locked = $derived(obstacle === 'too-few-voters' || obstacle === 'seats-absent' ? lockedCount(board) : 0)
  const lacksStudents = $derived(missingVoters > locked)
  const needed = $derived(missingVoters - locked - starting)
</script>

<div class="caution stack" role="status">
  <p>
    {isGeneral && obstacle === 'too-few-voters' ? classText.readiness.general : classText.readiness.obstacles[obstacle]}
    {#if locked > 0}<strong>{classText.readiness.unlock(locked)}</strong>{/if}
    {#if lacksStudents}<strong>{classText.readiness.missing(missingVoters - locked)}</strong>{/if}
  </p>
  {#if lacksStudents || obstacle === 'voters-joining'}
    {#if board.simulated === undefined || needed <= 0}
      {#if voting < count}<SimulatedProgress {board} />{/if}
    {:else if board.simulated.obstacle !== null}
      <p class="small">{simulatedText.obstacles[board.simulated.obstacle]}</p>
    {:else if count + needed > board.simulated.max}
      <p class="small">{simulatedText.full(board.simulated)}</p>
    {:else}
      <p>
        <button class="button" type="button" onclick={() => sendCommand({ kind: 'simulate', count: count + needed })}>
          {simulatedText.addCount(needed)}
        </button>
      </p>
    {/if}
  {/if}
</div>
