<script lang="ts">
  import { untrack } from 'svelte'
  import { MAX_TITLE_LENGTH } from '#shared/rooms/roomSettings'
  import type { RoomInfo } from '#shared/rooms/roomsApi'
  import { ownerText as text } from '#app/i18n/rooms/owner'
  import { updateRoom } from '#app/session/knownRooms'
  import { askAsOwner } from '#app/session/roomsClient'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'

  interface Props {
    room: URL
    secret: string
    title: string | null
    onrename: (info: RoomInfo) => void
  }
  let { room, secret, title, onrename }: Props = $props()
  const request = new PendingRequest()
  let typed = $state(untrack(() => title) ?? '')

  function showTitle(info: RoomInfo) {
    updateRoom(room.pathname, { title: info.title })
    onrename(info)
  }
  function rename(event: SubmitEvent) {
    event.preventDefault()
    return request.send(() => askAsOwner(room, secret, { kind: 'rename', title: typed.trim() }), showTitle)
  }
</script>

<form class="stack" onsubmit={rename} oninput={() => request.reset()}>
  <div class="row">
    <label class="stack">
      <strong>{text.title}</strong>
      <input dir="auto" autocomplete="off" required maxlength={MAX_TITLE_LENGTH} bind:value={typed} />
    </label>
    <button class="button" type="submit">{text.rename}</button>
  </div>
  <RequestStatus {request} busy={text.renaming} done={text.renamed} />
</form>

<style>
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--gap-2);
  }
</style>
