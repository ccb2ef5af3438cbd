<script lang="ts">
  import type { ClassBoard, TeacherCommand } from '../../../bridge/classroom'
  import { simulatedText as text } from '../../i18n/simulatedStudents'
  import { simulatedProgress } from './simulatedProgress'
  import SimulatedProgress from './SimulatedProgress.svelte'

  /** Offers to make up for missing voters with simulated students, and shows them joining. */
  let {
    board,
    missingVoters,
    sendCommand
  }: { board: ClassBoard; missingVoters: number; sendCommand: (command: TeacherCommand) => Promise<boolean> } = $props()
  const { count, voting, starting } = $derived(simulatedProgress(board))
  const needed = $derived(missingVoters - starting)
</script>

{#if board.simulated === undefined || needed <= 0}
  {#if voting < count}<SimulatedProgress {board} />{/if}
{:else if board.simulated.obstacle !== null}<p class="small">{text.obstacles[board.simulated.obstacle]}</p>
{:else if count + needed > board.simulated.max}<p class="small">{text.full(board.simulated.max)}</p>
{:else}
  <p>
    <button class="button" type="button" onclick={() => sendCommand({ kind: 'simulate', count: count + needed })}
      >{text.addCount(needed)}</button
    >
  </p>
{/if}
