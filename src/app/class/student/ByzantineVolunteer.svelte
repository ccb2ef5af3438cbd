<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { classText as c } from '#app/i18n/class/classroom'
  import { hallText } from '#app/i18n/class/hall'
  import { studentText as s } from '#app/i18n/class/student'
  import { volunteerText as v } from '#app/i18n/class/volunteer'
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
    <h2>{v.caught}</h2>
    <p>{v.caughtMore}</p>
  {:else if !client.follows}
    <h2>{s.stepped}</h2>
  {:else if isVolunteer}
    <h2>{v.byzantine}</h2>
    <p>{v.byzantineMore}</p>
  {:else if canVolunteer}
    <h2>{v.volunteerPrompt}</h2>
  {:else}
    <h2>{headline(board).heading}</h2>
    <p>{board.committee ? hallText.cannotVolunteer : v.cannotVolunteer}</p>
  {/if}
</div>
{#if isCaught}{@render children()}{/if}
<p class="flow">
  {#if isVolunteer && !isCaught}
    <button class="button" type="button" onclick={() => client.send({ kind: 'follow', follows: !client.follows })}>
      {client.follows ? s.stepOut : s.stepIn}
    </button>
  {:else if !isVolunteer && canVolunteer}
    <button class="button primary" type="button" onclick={() => client.send({ kind: 'follow', follows: true })}>
      {v.volunteer}
    </button>
  {/if}
  <span class="small muted">{c.left(remainingMs)}</span>
</p>

<style>
  h2 {
    font-size: var(--step-2);
  }
</style>
