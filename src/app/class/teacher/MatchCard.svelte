<script lang="ts">
  import { teacherText } from '#app/i18n/class/teacherScreen'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import type { ClassClient, SendCommand } from '../classClient.svelte.ts'

  /** Offers a match, and loads its controls once one is open. */
  let { client, sendCommand }: { client: ClassClient; sendCommand: SendCommand } = $props()
  const board = $derived(client.board!)
</script>

<section class="card stack wide" aria-label={teacherText.match.title}>
  <h2>{teacherText.match.title}</h2>
  {#if board.match}
    {#await import('../match/TeacherMatch.svelte') then { default: TeacherMatch }}
      <TeacherMatch {client} match={board.match} {sendCommand} />
    {:catch}
      <FailedPart />
    {/await}
  {:else}
    <p class="small muted">{teacherText.match.more}</p>
    <p>
      <button class="button" type="button" onclick={() => sendCommand({ kind: 'match', step: 'open' })}>
        {teacherText.match.open}
      </button>
    </p>
  {/if}
</section>
