<script lang="ts">
  import type { ClassBoard, ClassStudent, Experiment } from '#shared/classroom/classroom'
  import { isHall } from '#shared/classroom/hall'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import { studentText } from '#app/i18n/class/student'
  import { headline, quorumHindrance, recoveryText, serverHalfOf } from '../boardText.ts'
  import type { StudentClient } from './studentClient.svelte.ts'

  interface Props {
    client: StudentClient
    board: ClassBoard
    me: ClassStudent
    running: Experiment
    remainingMs: number
  }
  /** Says what the running experiment does to this student's node, and lets the student leave it. */
  let { client, board, me, running, remainingMs }: Props = $props()
  const half = $derived(running.halves && me.part ? (me.part === 'left' ? 0 : 1) : null)
  const serverHalf = $derived(serverHalfOf(running))
  /** In a hall most students only watch an experiment, and have nothing to leave. */
  const isBystander = $derived(
    isHall(board) && me.part === null && !me.votes && running.name !== 'pause' && client.follows
  )
</script>

<div role="status">
  {#if !client.follows}
    <h2>{studentText.stepped}</h2>
  {:else if half !== null && running.halves}
    <h2>{studentText.halves(classText.halves[half]!, running.halves[half]!.voters, board.voters)}</h2>
    <p>
      {#if serverHalf !== null}
        {serverHalf === classText.halves[half] ? studentText.serverHalf.own : studentText.serverHalf.other}
      {/if}
      {quorumHindrance(board, half) ?? studentText.canMake(board.needed, running.halves[half]!.voters)}
    </p>
  {:else if running.halves && isHall(board)}
    <h2>{headline(board).heading}</h2>
    <p>{serverHalf === null ? hallText.outsideSplit : hallText.followsHalf(serverHalf)}</p>
  {:else if me.part === 'out'}
    <h2>{studentText.out}</h2>
    <p>{studentText.outMore}</p>
  {:else if me.part === 'slow'}
    <h2>{studentText.slow}</h2>
    <p>{studentText.slowMore}</p>
  {:else if running.name === 'pause'}
    <h2>{classText.experiments.pause.now}</h2>
    <p>{classText.experiments.pause.nowMore}</p>
  {:else}
    <h2>{studentText.others(headline(board).heading)}</h2>
    {#if running.hadCheckpoint}<p>{recoveryText(running)}</p>{/if}
  {/if}
</div>
<p class="flow">
  {#if !isBystander && running.name !== 'lie'}
    <button class="button" type="button" onclick={() => client.send({ kind: 'follow', follows: !client.follows })}>
      {client.follows ? studentText.stepOut : studentText.stepIn}
    </button>
  {/if}
  <span class="small muted">{classText.left(remainingMs)}</span>
</p>

<style>
  h2 {
    font-size: var(--step-2);
  }
</style>
