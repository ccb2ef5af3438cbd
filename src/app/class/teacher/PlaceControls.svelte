<script lang="ts">
  import { rosterText } from '#app/i18n/class/roster'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { mergeTargets } from './studentRows.ts'
  import type { StudentRow } from './studentRows.ts'

  interface Props {
    row: StudentRow
    all: readonly StudentRow[]
    sendCommand: SendCommand
  }
  /** Lets the teacher undo a return, forget a student's earlier devices, or merge two entries of one student. */
  let { row, all, sendCommand }: Props = $props()
  const { formerKeys, name, publicKey: who, student } = $derived(row)
  const targets = $derived(mergeTargets(row, all))
  let into = $state('')

  function merge(event: SubmitEvent) {
    event.preventDefault()
    void sendCommand({ kind: 'merge', who, into })
  }
</script>

{#if student?.otherKeys && !student.isSameDevice}
  <div>
    <p class="small muted">{rosterText.returned(name)}</p>
    <button class="button" type="button" onclick={() => sendCommand({ kind: 'separate', who })}>
      {rosterText.separate}
    </button>
  </div>
{/if}
{#if formerKeys > 0}
  <div>
    <p class="small muted">{rosterText.formerDevices(formerKeys)}</p>
    <button class="button" type="button" onclick={() => sendCommand({ kind: 'forget-keys', who })}>
      {rosterText.forgetDevices}
    </button>
  </div>
{/if}
{#if targets.length > 0}
  <form class="actions" onsubmit={merge}>
    <select aria-label={rosterText.sameAs} required bind:value={into}>
      <option value="">{rosterText.sameAs}</option>
      {#each targets as target (target.publicKey)}
        <option value={target.publicKey} translate="no">{target.name}</option>
      {/each}
    </select>
    <button class="button" type="submit">{rosterText.merge}</button>
  </form>
{/if}

<style>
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
