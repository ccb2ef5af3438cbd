<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { classText } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import { studentText } from '#app/i18n/class/student'
  import { volunteerText } from '#app/i18n/class/volunteer'
  import { headline } from '../boardText.ts'
  import type { StudentClient } from './studentClient.svelte.ts'

  /** The experiment "Byzantine node" on a student's page: the call for a volunteer, and the volunteer's part. */
  let {
    client,
    board,
    me,
    isCaught,
    canVolunteer,
    remainingMs,
    children
  }: {
    client: StudentClient
    board: ClassBoard
    me: ClassStudent
    isCaught: boolean
    canVolunteer: boolean
    remainingMs: number
    /** Lets a volunteer who has been caught rejoin. */
    children: Snippet
  } = $props()
  const isVolunteer = $derived(me.part === 'liar')
</script>

<div role="status">
  {#if isCaught}
    <h2>{volunteerText.caught}</h2>
    <p>{volunteerText.caughtMore}</p>
  {:else if !client.follows}
    <h2>{studentText.stepped}</h2>
  {:else if isVolunteer}
    <h2>{volunteerText.byzantine}</h2>
    <p>{volunteerText.byzantineMore}</p>
  {:else if canVolunteer}
    <h2>{volunteerText.volunteerPrompt}</h2>
  {:else}
    <h2>{headline(board).heading}</h2>
    <p>{board.committee ? hallText.cannotVolunteer : volunteerText.cannotVolunteer}</p>
  {/if}
</div>
{#if isCaught}{@render children()}{/if}
<p class="flow">
  {#if isVolunteer && !isCaught}
    <button class="button" type="button" onclick={() => client.send({ kind: 'follow', follows: !client.follows })}>
      {client.follows ? studentText.stepOut : studentText.stepIn}
    </button>
  {:else if !isVolunteer && canVolunteer}
    <button class="button primary" type="button" onclick={() => client.send({ kind: 'follow', follows: true })}>
      {volunteerText.volunteer}
    </button>
  {/if}
  <span class="small muted">{classText.left(remainingMs)}</span>
</p>

<style>
  h2 {
    font-size: var(--step-2);
  }
</style>
