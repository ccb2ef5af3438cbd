<script lang="ts">
  import { untrack } from 'svelte'
  import { classText } from '#app/i18n/class/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import { nameProblem } from '#app/ui/nameFeedback'
  import NameInput from '#app/ui/NameInput.svelte'
  import type { SendCommand } from '../classClient.svelte.ts'
  import EraseConfirmation from './EraseConfirmation.svelte'
  import PlaceControls from './PlaceControls.svelte'
  import type { StudentRow } from './studentRows.ts'

  interface Props {
    row: StudentRow
    all: readonly StudentRow[]
    sendCommand: SendCommand
    onrenamed: () => void
    onremove: () => void
    onerase: () => void
  }
  /** The controls for one student in the teacher's list, who may be present, absent or removed. */
  let { row, all, sendCommand, onrenamed, onremove, onerase }: Props = $props()
  /** A draft, which stays after a rejection so that the teacher can correct it. The row above has the host's name. */
  let name = $state(untrack(() => row.name))
  let rejection = $state('')
  let isErasing = $state(false)
  const isSimulated = $derived(row.student?.isSimulated === true)

  async function rename(event: SubmitEvent) {
    event.preventDefault()
    rejection = nameProblem(name)
    if (rejection === '' && (await sendCommand({ kind: 'rename', who: row.publicKey, name }))) onrenamed()
  }
</script>

<div class="menu stack wide">
  {#if !row.isRemoved}
    <form onsubmit={rename} novalidate>
      <NameInput aria-label={classText.newName(row.name)} required bind:value={name} bind:rejection>
        <button class="button" type="submit">{classText.rename}</button>
      </NameInput>
    </form>
    {#if !isSimulated}<PlaceControls {row} {all} {sendCommand} />{/if}
  {/if}
  <div class="actions">
    {#if !row.isRemoved}<button class="button" type="button" onclick={onremove}>{classText.remove}</button>{/if}
    {#if !isSimulated}
      <button class="button danger" type="button" aria-expanded={isErasing} onclick={() => (isErasing = true)}>
        {rosterText.erase.open}
      </button>
    {/if}
  </div>
  {#if isErasing}<EraseConfirmation name={row.name} onyes={onerase} onno={() => (isErasing = false)} />{/if}
</div>

<style>
  .menu {
    padding: 0 var(--gap-2) var(--gap-3);
  }
</style>
