<script lang="ts">
  import type { ClassBoard, ReturnRequest } from '#shared/classroom/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import type { SendCommand } from '../classClient.svelte'
  import { byName } from './studentRows'

  /** A device that asks for a place. The teacher can give it any student's, because a name may be mistyped or changed. */
  let { board, request, sendCommand }: { board: ClassBoard; request: ReturnRequest; sendCommand: SendCommand } =
    $props()
  const text = rosterText.requests
  const { device, name, places, publicKey: who } = $derived(request)
  const isNamesake = ({ publicKey }: { publicKey: string }) => Number(places.includes(publicKey))
  const students = $derived(
    board.pupils
      .filter(({ isSimulated, publicKey }) => !isSimulated && publicKey !== who)
      .sort((a, b) => isNamesake(b) - isNamesake(a) || byName(a, b))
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
    {#each students as student (student.publicKey)}
      <option value={student.publicKey} translate="no">{text.place(student.name, student.state === 'here')}</option>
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
