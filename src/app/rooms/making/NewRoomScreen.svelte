<script lang="ts">
  import { untrack } from 'svelte'
  import { roomPath } from '#shared/rooms/roomAddress'
  import type { MadeRoom } from '#shared/rooms/roomsApi'
  import { makeRoomText as text } from '#app/i18n/rooms/makeRoom'
  import { roomsPageText } from '#app/i18n/rooms/roomsPage'
  import { rememberRoom } from '#app/session/knownRooms'
  import { pageRoom, pageServer } from '../pageAddress.ts'
  import { recallResult, rememberResult } from './formMemory.ts'
  import NewRoomLinks from './NewRoomLinks.svelte'
  import RevokedLink from './RevokedLink.svelte'
  import RoomForm from './RoomForm.svelte'
  import { askPermission, askPermissionToCopy, forgetMakerLink } from './roomMaker.ts'

  interface Props {
    /** Whether the owner of the page's room starts another one with its questions. */
    isCopy: boolean
  }
  /** The form for a new room, and then that room's links. */
  let { isCopy }: Props = $props()
  const server = pageServer()
  const ask = () => (isCopy ? askPermissionToCopy(pageRoom(), server) : askPermission(server))
  let result = $state.raw(recallResult())
  let asking = $state.raw(untrack(ask))

  function keep(made: MadeRoom) {
    const { href, pathname } = new URL(roomPath(made.name), server)
    const { expiresAt, secret, title } = made
    result = { room: made, url: href, isRemembered: rememberRoom(pathname, { title, secret, expiresAt }) }
    rememberResult(result)
  }
  function forget() {
    forgetMakerLink(server)
    asking = ask()
  }
</script>

<div class="column stack far">
  {#if result}
    <NewRoomLinks {result} />
  {:else}
    <h1 tabindex="-1">{isCopy ? text.copyHeading : text.heading}</h1>
    {#await asking}
      <p class="muted" role="status">{roomsPageText.loading}</p>
    {:then permission}
      {#if permission.ok}
        {const { hasRevokedLink, maker } = $derived(permission.value)}
        {#if hasRevokedLink}<RevokedLink onforget={forget} />{/if}
        {#if maker !== null}
          <p>{isCopy ? text.copyLead : text.lead}</p>
          <RoomForm {maker} onmade={keep} />
          {#if maker.role === 'operator'}
            <p class="small muted">{text.makingAs.operator}</p>
          {:else if maker.role === 'link' && !hasRevokedLink}
            <p class="small muted">
              {text.makingAs.link}
              <button class="link" type="button" onclick={forget}>{text.forget}</button>
            </p>
          {/if}
        {:else if !hasRevokedLink}
          <p>{isCopy ? text.copyWithoutOwner : text.needsLink}</p>
        {/if}
      {:else}
        <p class="error" role="alert">{permission.message}</p>
        <p><button class="button" type="button" onclick={() => (asking = ask())}>{roomsPageText.tryAgain}</button></p>
      {/if}
    {/await}
    {#if isCopy}
      <p><a href="#/class/teacher">{text.backToTeacher}</a></p>
    {/if}
  {/if}
</div>

<style>
  .column {
    width: min(100%, 44rem);
    margin-inline: auto;
    overflow-wrap: anywhere;
  }
</style>
