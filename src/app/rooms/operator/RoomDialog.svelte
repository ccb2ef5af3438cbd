<script lang="ts">
  import { ownerUrl, roomPath } from '#shared/rooms/roomAddress'
  import type { Continuation, RoomListing } from '#shared/rooms/roomsApi'
  import { operatorText as text } from '#app/i18n/rooms/operator'
  import { deletionText } from '#app/i18n/rooms/owner'
  import { longDate, roomsPageText } from '#app/i18n/rooms/roomsPage'
  import { useApp } from '#app/session/appContext'
  import { forgetRoom } from '#app/session/knownRooms'
  import Confirmation from '#app/ui/Confirmation.svelte'
  import Dialog from '#app/ui/Dialog.svelte'
  import Field from '#app/ui/Field.svelte'
  import CopyField from '../CopyField.svelte'
  import DeleteConfirmation from '../DeleteConfirmation.svelte'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'
  import HaltedRoom from './HaltedRoom.svelte'
  import { stateOf, titleOf } from './roomRows.ts'
  import type { ServerWatch } from './serverWatch.svelte.ts'

  /** One room's details, and all that the operator can do with it. */
  let { room, watch, onclose }: { room: RoomListing; watch: ServerWatch; onclose: () => void } = $props()
  const { announcer } = useApp()
  const { name } = $derived(room)
  const url = $derived(new URL(roomPath(name), watch.server))
  const [continuing, replacing, backup, deletion] = [
    new PendingRequest(),
    new PendingRequest(),
    new PendingRequest(),
    new PendingRequest()
  ]
  let confirming = $state<'link' | 'delete' | null>(null)
  let newLink = $state('')

  const continueRoom = (how: Continuation) => continuing.send(() => watch.send({ kind: 'continue', name, how }))

  function replaceLink() {
    confirming = null
    return replacing.send(
      () => watch.send({ kind: 'replace-owner-link', name }),
      ({ secret }) => (newLink = ownerUrl(url.href, secret))
    )
  }
  function download() {
    const { server } = watch
    return backup.send(
      () => watch.send({ kind: 'download', name }),
      ({ path }) => location.assign(new URL(path, server))
    )
  }
  function deleteRoom() {
    confirming = null
    // The dialog is gone when the reply arrives, because the list no longer has the room.
    const { pathname } = url
    return deletion.send(
      () => watch.send({ kind: 'delete', name: name! }),
      () => {
        forgetRoom(pathname)
        announcer.announceNow(roomsPageText.deleted)
      }
    )
  }
</script>

<Dialog title={titleOf(room)} closable={!replacing.isBusy} {onclose}>
  {#if room.problem !== null}<p class="problem caution">{room.problem}</p>{/if}
  {#if room.halt !== null && !continuing.isBusy}<HaltedRoom halt={room.halt} onchoose={continueRoom} />{/if}
  <RequestStatus request={continuing} busy={text.halt.busy} done={text.halt.done} />
  <dl>
    <Field name={text.room.address} value={url.href} copy />
    <Field name={text.room.state} value={text.states[stateOf(room)]} />
    <Field name={text.room.people} value={text.people(room)} />
    <Field name={text.room.size} value={text.room.sizeOf(text.size(room.bytes), room.maxBytes)} />
    {#if name !== null}<Field name={text.room.made} value={text.room.madeBy(room)} />{/if}
    {#if room.expiresAt !== null}<Field name={text.room.expires} value={longDate(room.expiresAt)} />{/if}
  </dl>
  <div class="actions">
    <button class="button" type="button" onclick={() => (confirming = 'link')}>{text.ownerLink.open}</button>
    <button class="button" type="button" onclick={download}>{text.backup.start}</button>
    {#if name !== null}
      <button class="button danger" type="button" onclick={() => (confirming = 'delete')}>{deletionText.open}</button>
    {/if}
  </div>
  {#if confirming === 'link'}
    <Confirmation
      name={text.ownerLink.name}
      labels={text.ownerLink}
      onyes={replaceLink}
      onno={() => (confirming = null)}
    >
      <p>{text.ownerLink.sure}</p>
    </Confirmation>
  {:else if confirming === 'delete'}
    <DeleteConfirmation title={titleOf(room)} onyes={deleteRoom} onno={() => (confirming = null)} />
  {/if}
  <RequestStatus request={replacing} />
  <RequestStatus request={backup} busy={text.backup.busy} done={text.backup.started} />
  <RequestStatus request={deletion} busy={deletionText.busy} />
  {#if newLink !== ''}
    <div {@attach link => link.querySelector('button')?.focus()}>
      <CopyField label={text.ownerLink.label} value={newLink}>
        <p class="small caution">{text.ownerLink.hint}</p>
      </CopyField>
    </div>
  {/if}
</Dialog>

<style>
  .problem {
    overflow-wrap: anywhere;
  }
</style>
