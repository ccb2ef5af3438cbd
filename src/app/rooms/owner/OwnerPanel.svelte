<script lang="ts">
  import type { RoomInfo } from '#shared/rooms/roomsApi'
  import { deletionText, ownerText as text } from '#app/i18n/rooms/owner'
  import { forgetRoom } from '#app/session/knownRooms'
  import { askAsOwner } from '#app/session/roomsClient'
  import DeleteConfirmation from '../DeleteConfirmation.svelte'
  import { holdSecret } from '../heldSecrets.ts'
  import { pageRoom, pageServer } from '../pageAddress.ts'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'
  import RoomLinks from '../RoomLinks.svelte'
  import { ROOMS_HREFS } from '../roomsRoutes.ts'
  import DownloadForm from './DownloadForm.svelte'
  import RenameForm from './RenameForm.svelte'

  interface Props {
    /** The address that students open, which may differ from this page's. */
    publicUrl: string
    info: RoomInfo
    secret: string
    onrename: (info: RoomInfo) => void
    onclose: () => void
  }
  /** What the owner can do with the room as a whole. */
  let { publicUrl, info, secret, onrename, onclose }: Props = $props()
  const id = $props.id()
  const room = pageRoom()
  const server = pageServer()
  const deletion = new PendingRequest()
  let isConfirming = $state(false)

  function startAnother() {
    holdSecret('owner', room, secret)
    location.hash = ROOMS_HREFS.copy
  }
  function leaveDeletedRoom() {
    forgetRoom(room.pathname)
    location.replace(server.href + ROOMS_HREFS.deleted)
  }
  function deleteRoom() {
    isConfirming = false
    return deletion.send(() => askAsOwner(room, secret, { kind: 'delete' }), leaveDeletedRoom)
  }
</script>

<section class="card stack wide" aria-labelledby={id}>
  <div class="flow apart">
    <h2 {id} tabindex="-1" {@attach heading => heading.focus()}>{text.heading}</h2>
    <button class="button" type="button" onclick={onclose}>{text.close}</button>
  </div>
  <div class="columns">
    <div class="stack far">
      <RenameForm {room} {secret} title={info.title} {onrename} />
      <RoomLinks roomUrl={publicUrl} {secret} isOnTeachersScreen />
    </div>
    <div class="stack far">
      <div class="stack">
        <h3>{text.another.heading}</h3>
        <p class="small muted">{text.another.about}</p>
        <p><button class="button" type="button" onclick={startAnother}>{text.another.open}</button></p>
      </div>
      {#if info.name === null}
        <p class="small muted">{text.mainRoom}</p>
      {:else}
        <DownloadForm {room} {server} {secret} />
        <div class="stack">
          <h3>{text.deleteHeading}</h3>
          <p>
            <button class="button danger" type="button" onclick={() => (isConfirming = true)}>
              {deletionText.open}
            </button>
          </p>
          {#if isConfirming}
            <DeleteConfirmation
              title={info.title ?? info.name}
              onyes={deleteRoom}
              onno={() => (isConfirming = false)}
            />
          {/if}
          <RequestStatus request={deletion} busy={deletionText.busy} />
        </div>
      {/if}
    </div>
  </div>
</section>

<style>
  h2 {
    outline: none;
  }
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    align-items: start;
    gap: var(--gap-5) var(--gap-6);
  }
</style>
