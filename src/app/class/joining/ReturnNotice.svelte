<script lang="ts">
  import { useApp } from '#app/session/appContext'
  import { studentText } from '#app/i18n/class/student'
  import type { StudentClient } from '../student/studentClient.svelte.ts'

  /** Both sides of a change of device: the new page asks for the place, and the earlier one can hand it over. */
  let { client }: { client: StudentClient } = $props()
  const { session } = useApp()
  const { otherDevice, ownReturn } = $derived(client)
  const text = studentText.back
</script>

{#snippet question(words: string, yes: string, no: string, onanswer: (isYes: boolean) => unknown)}
  <div class="caution stack" role="status">
    <p>{words}</p>
    <div class="actions">
      <button class="button" type="button" onclick={() => onanswer(false)}>{no}</button>
      <button class="button" type="button" onclick={() => onanswer(true)}>{yes}</button>
    </div>
  </div>
{/snippet}

{#if ownReturn === 'offered'}
  {@render question(text.question, text.same, text.different, isReturning =>
    client.send({ kind: 'claim', isReturning })
  )}
{:else if ownReturn === 'waiting'}
  <p class="caution" role="status">{text.waiting(session.node.status?.name ?? '')} {text.meanwhile}</p>
{:else if ownReturn === 'refused'}
  <p class="caution flow apart" role="status">
    {text.notGiven}
    <button class="button" type="button" onclick={() => client.send({ kind: 'claim', isReturning: false })}>
      {text.close}
    </button>
  </p>
{:else if otherDevice}
  {const who = $derived(otherDevice.publicKey)}
  {@render question(text.otherDevice(otherDevice.device), text.handOver, text.notMine, isOwn =>
    client.send({ kind: 'vouch', who, isOwn })
  )}
{/if}
