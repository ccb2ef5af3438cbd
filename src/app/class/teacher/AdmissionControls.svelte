<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { rosterText } from '#app/i18n/class/roster'
  import type { SendCommand } from '../classClient.svelte.ts'
  import SettingCheckbox from './SettingCheckbox.svelte'

  /** Lets the teacher close the class to new students and remove the entries that have no node. */
  let { board, sendCommand }: { board: ClassBoard; sendCommand: SendCommand } = $props()
  const isClosed = $derived(board.isClosed === true)
  const withoutNode = $derived(board.pupils.filter(({ lacksNode }) => lacksNode).length)
  /** Blocked students have a notice of their own, and the teacher should not be urged to remove them. */
  const areAllBlocked = $derived(board.pupils.every(({ blocked, lacksNode }) => !lacksNode || blocked !== undefined))
</script>

<SettingCheckbox label={rosterText.close} isOn={isClosed} onchange={on => sendCommand({ kind: 'close', back: !on })} />
{#if isClosed}<p class="small muted">{rosterText.closed}</p>{/if}
{#if withoutNode > 0 && (isClosed || !areAllBlocked)}
  <div class="without-node">
    <p class="small" role="status">{rosterText.withoutNode(withoutNode)} {isClosed ? '' : rosterText.closeFirst}</p>
    <button class="button danger" type="button" onclick={() => sendCommand({ kind: 'prune' })}>
      {rosterText.prune(withoutNode)}
    </button>
    <p class="small muted">{rosterText.canUndoPrune}</p>
  </div>
{/if}

<style>
  .without-node {
    display: grid;
    gap: var(--gap-2);
    justify-items: start;
    padding: var(--gap-3);
    border: 1px solid var(--warn);
    border-radius: var(--radius-small);
  }
</style>
