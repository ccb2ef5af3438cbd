<script lang="ts">
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import type { SendCommand } from '../classClient.svelte'
  import { byName } from './studentRows'

  interface Props {
    board: ClassBoard
    student: ClassStudent
    sendCommand: SendCommand
  }
  /** Lets the teacher undo a return, or merge two entries that belong to one student. */
  let { board, student, sendCommand }: Props = $props()
  const who = $derived(student.publicKey)
  const earlier = $derived(
    board.pupils.filter(({ isSimulated, place }) => !isSimulated && place < student.place).sort(byName)
  )
  let into = $state('')

  function merge(event: SubmitEvent) {
    event.preventDefault()
    void sendCommand({ kind: 'merge', who, into })
  }
</script>

{#if student.otherKeys && !student.isSameDevice}
  <div>
    <p class="small muted">{rosterText.returned(student.name)}</p>
    <button class="button" type="button" onclick={() => sendCommand({ kind: 'separate', who })}>
      {rosterText.separate}
    </button>
  </div>
{/if}
{#if !student.isSimulated && earlier.length > 0}
  <form class="actions" onsubmit={merge}>
    <select aria-label={rosterText.sameAs} required bind:value={into}>
      <option value="">{rosterText.sameAs}</option>
      {#each earlier as { name, publicKey } (publicKey)}<option value={publicKey} translate="no">{name}</option>{/each}
    </select>
    <button class="button" type="submit">{rosterText.merge}</button>
  </form>
{/if}

<style>
  div,
  form {
    padding: 0 var(--gap-2) var(--gap-3);
  }
  div {
    display: grid;
    gap: var(--gap-2);
    justify-items: start;
  }
  select {
    flex: 1 1 9rem;
    width: auto;
    min-width: 0;
  }
</style>
