<script lang="ts">
  import type { ClassBoard } from '../../../bridge/classroom'
  import type { Unready } from '../../../core/classroom/readiness'
  import { classText as c } from '../../i18n/classroom'
  import { simulatedText } from '../../i18n/simulatedStudents'
  import { simulatedProgress } from './simulatedProgress'
  import SimulatedProgress from './SimulatedProgress.svelte'
  import type { SendCommand } from './classClient.svelte'

  /**
   * Tells the teacher why an experiment cannot show its point, and how many more voters it needs.
   * It offers to make up for them with simulated students. `isGeneral` is set while no experiment is selected.
   */
  let {
    board,
    unready,
    isGeneral = false,
    sendCommand
  }: { board: ClassBoard; unready: Unready; isGeneral?: boolean; sendCommand: SendCommand } = $props()
  const { missingVoters, obstacle } = $derived(unready)
  const { count, voting, starting } = $derived(simulatedProgress(board))
  const needed = $derived(missingVoters - starting)
</script>

<div class="caution stack" role="status">
  <p>
    {isGeneral && obstacle === 'too-few-voters' ? c.readiness.general : c.readiness.obstacles[obstacle]}
    {#if missingVoters > 0}<strong>{c.readiness.missing(missingVoters)}</strong>{/if}
  </p>
  {#if missingVoters > 0 || obstacle === 'voters-joining'}
    {#if board.simulated === undefined || needed <= 0}
      {#if voting < count}<SimulatedProgress {board} />{/if}
    {:else if board.simulated.obstacle !== null}<p class="small">{simulatedText.obstacles[board.simulated.obstacle]}</p>
    {:else if count + needed > board.simulated.max}<p class="small">{simulatedText.full(board.simulated.max)}</p>
    {:else}
      <p>
        <button class="button" type="button" onclick={() => sendCommand({ kind: 'simulate', count: count + needed })}
          >{simulatedText.addCount(needed)}</button
        >
      </p>
    {/if}
  {/if}
</div>
