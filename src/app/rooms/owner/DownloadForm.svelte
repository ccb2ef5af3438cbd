<script lang="ts">
  import { ownerText } from '#app/i18n/rooms/owner'
  import { askAsOwner } from '#app/session/roomsClient'
  import { PendingRequest } from '../pendingRequest.svelte.ts'
  import RequestStatus from '../RequestStatus.svelte'

  /** Downloads the owner's backup of the room. The passphrase is typed twice, because a slip would lose the file. */
  let { room, server, secret }: { room: URL; server: URL; secret: string } = $props()
  const text = ownerText.download
  const id = $props.id()
  const request = new PendingRequest()
  let passphrase = $state('')
  let repeated = $state('')

  async function download(event: SubmitEvent) {
    event.preventDefault()
    if (passphrase !== '' && passphrase !== repeated) request.failure = text.mismatch
    else
      await request.send(
        () => askAsOwner(room, secret, { kind: 'download', ...(passphrase !== '' && { passphrase }) }),
        ({ path }) => location.assign(new URL(path, server))
      )
  }
</script>

<form class="stack" onsubmit={download} oninput={() => request.reset()}>
  <h3>{text.heading}</h3>
  <p class="small muted">{text.about}</p>
  <div class="flow">
    <label>
      {text.passphrase}
      <input type="password" autocomplete="new-password" aria-describedby={id} bind:value={passphrase} />
    </label>
    {#if passphrase !== ''}
      <label>{text.repeat} <input type="password" autocomplete="new-password" bind:value={repeated} /></label>
    {/if}
  </div>
  <p class="small muted" {id}>{text.hint}</p>
  <div class="flow">
    <button class="button" type="submit">{text.start}</button>
    <RequestStatus {request} busy={text.busy} done={text.started} />
  </div>
</form>

<style>
  label {
    flex: 1 1 12rem;
  }
</style>
