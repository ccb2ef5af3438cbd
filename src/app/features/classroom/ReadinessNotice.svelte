<script lang="ts">
  import type { ClassBoard, TeacherCommand } from '../../../bridge/classroom'
  import type { Unready } from '../../../core/classroom/readiness'
  import { classText as c } from '../../i18n/classroom'
  import SimulatedOffer from './SimulatedOffer.svelte'

  /**
   * Tells the teacher why an experiment cannot show its point, and how many more voters it needs.
   * `isGeneral` is set while no experiment is selected.
   */
  let {
    board,
    unready,
    isGeneral = false,
    sendCommand
  }: {
    board: ClassBoard
    unready: Unready
    isGeneral?: boolean
    sendCommand: (command: TeacherCommand) => Promise<boolean>
  } = $props()
  const { missingVoters, obstacle } = $derived(unready)
</script>

<div class="caution readiness" role="status">
  <p>
    {isGeneral && obstacle === 'too-few-voters' ? c.readiness.general : c.readiness.obstacles[obstacle]}
    {#if missingVoters > 0}<strong>{c.readiness.missing(missingVoters)}</strong>{/if}
  </p>
  {#if missingVoters > 0 || obstacle === 'voters-joining'}<SimulatedOffer {board} {missingVoters} {sendCommand} />{/if}
</div>

<style>
  div {
    display: grid;
    gap: var(--gap-2);
  }
</style>
