<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import type { RoomListing } from '#shared/rooms/roomsApi'
  import { operatorText } from '#app/i18n/rooms/operator'
  import Confirmation from '#app/ui/Confirmation.svelte'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'
  import type { ServerWatch } from './serverWatch.svelte.ts'

  /** Continues all restored rooms with one choice, as after the restore of a whole server. */
  let { rooms, watch }: { rooms: readonly RoomListing[]; watch: ServerWatch } = $props()
  const text = operatorText.restoredRooms
  const request = new PendingRequest()
  let isConfirming = $state(false)
  let progress = $state('')

  /** A room that fails does not hold up the others, and stays in the list as it is. */
  async function restartAll(): Promise<ApiResult<null>> {
    const names = rooms.map(({ name }) => name)
    let outcome: ApiResult<null> = { ok: true, value: null }
    for (const [index, name] of names.entries()) {
      progress = text.progress(index, names.length)
      const result = await watch.ask({ kind: 'continue', name, how: 'restart' })
      // A folder that has only been moved continues by itself.
      if (result.ok || result.code === 'not-paused') continue
      outcome = result
      if (result.code === 'server-unreachable') break
    }
    await watch.refresh()
    return outcome
  }
  function confirm() {
    isConfirming = false
    return request.send(restartAll)
  }
</script>

{#if rooms.length > 1 && !request.isBusy}
  <div class="card stack wide">
    <p>{text.about(rooms.length)}</p>
    <p><button class="button" type="button" onclick={() => (isConfirming = true)}>{text.open}</button></p>
    {#if isConfirming}
      <Confirmation name={text.name} labels={text} isDestructive onyes={confirm} onno={() => (isConfirming = false)}>
        <p>{text.sure}</p>
      </Confirmation>
    {/if}
  </div>
{/if}
{#if request.isBusy || request.failure !== ''}<RequestStatus {request} busy={progress} />{/if}
