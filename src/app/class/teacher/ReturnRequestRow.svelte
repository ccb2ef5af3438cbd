<script lang="ts">
  import type { ReturnRequest } from '#shared/classroom/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { byName, isConnected } from './studentRows.ts'
  import type { StudentRow } from './studentRows.ts'

  interface Props {
    /** The students who have a place, whether or not they are in this lesson. */
    students: readonly StudentRow[]
    request: ReturnRequest
    sendCommand: SendCommand
  }
  /** A device that asks for a place. The teacher can give it any student's, because a name may be mistyped or changed. */
  let { students, request, sendCommand }: Props = $props()
  const text = rosterText.requests
  const { device, name, places, publicKey: who } = $derived(request)
  const isNamesake = ({ publicKey }: { publicKey: string }) => Number(places.includes(publicKey))
  const candidates = $derived(
    students.filter(({ publicKey }) => publicKey !== who).sort((a, b) => isNamesake(b) - isNamesake(a) || byName(a, b))
  )
  let chosen = $state<string | null>(null)
  const into = $derived(chosen ?? (places.length === 1 ? places[0]! : ''))

  function approve(event: SubmitEvent) {
    event.preventDefault()
    void sendCommand({ kind: 'approve', returns: [{ who, into }] })
  }
</script>

<form class="stack" onsubmit={approve}>
  <p>
    <strong translate="no"><bdi>{name}</bdi></strong>
    <span class="small muted">{text.device(device)}</span>
  </p>
  <select aria-label={text.placeOf(name)} required bind:value={() => into, value => (chosen = value)}>
    <option value="">{places.length === 0 ? text.noMatch : text.choose}</option>
    {#each candidates as student (student.publicKey)}
      <option value={student.publicKey} translate="no">{text.place(student.name, isConnected(student))}</option>
    {/each}
  </select>
  <div class="actions">
    <button class="button" type="submit">{text.approve}</button>
    <button class="button" type="button" onclick={() => sendCommand({ kind: 'refuse', who: [who] })}>
      {text.refuse}
    </button>
  </div>
</form>

<style>
  p {
    overflow-wrap: anywhere;
  }
  select {
    min-width: 0;
  }
</style>
