<script lang="ts">
  import { onDestroy } from 'svelte'
  import { ownerUrl, roomPath } from '#shared/rooms/roomAddress'
  import type { MadeRoom } from '#shared/rooms/roomsApi'
  import { restoreRoomText as text } from '../i18n/rooms/restoreRoom.ts'
  import { BackupUpload } from './backupUpload.svelte.ts'
  import CopyField from './CopyField.svelte'
  import { PendingRequest } from './pendingRequest.svelte.ts'
  import RequestStatus from './RequestStatus.svelte'

  interface Props {
    server: URL
    /** The operator's. */
    secret: string
    onrestored: () => Promise<void>
    /** Shows the choice of how a room continues. */
    onchoose: (name: string) => void
  }
  /** Makes a room from an uploaded backup. */
  let { server, secret, onrestored, onchoose }: Props = $props()
  const id = $props.id()
  const request = new PendingRequest()
  let upload = $state.raw<BackupUpload | null>(null)
  let passphrase = $state('')
  let restored = $state.raw<MadeRoom | null>(null)

  function pick(file: File | undefined) {
    upload?.discard()
    upload = file === undefined ? null : new BackupUpload(server, secret, file)
    request.reset()
  }

  async function restore(event: SubmitEvent & { currentTarget: HTMLFormElement }) {
    event.preventDefault()
    const form = event.currentTarget
    const chosen = upload
    if (chosen === null) return
    await request.send(
      () => chosen.restore(passphrase),
      async room => {
        chosen.discard()
        await onrestored()
        restored = room
        upload = null
        passphrase = ''
        form.reset()
      }
    )
  }

  onDestroy(() => upload?.discard())
</script>

<svelte:window onbeforeunload={event => request.isBusy && event.preventDefault()} />

<details class="card">
  <summary><strong>{text.heading}</strong></summary>
  <form class="stack wide" onsubmit={restore}>
    <p class="muted">{text.about}</p>
    <label>
      {text.file}
      <input type="file" required disabled={request.isBusy} onchange={event => pick(event.currentTarget.files?.[0])} />
    </label>
    <label>
      {text.passphrase}
      <input type="password" autocomplete="off" aria-describedby={id} bind:value={passphrase} />
    </label>
    <p {id} class="small muted">{text.passphraseHint}</p>
    <div class="flow">
      <button class="button" type="submit">{text.start}</button>
      {#if request.isBusy}
        <button class="button" type="button" onclick={() => upload?.discard()}>{text.cancel}</button>
      {/if}
    </div>
    <RequestStatus {request} busy={text.stages[upload?.stage ?? 'restoring']} done={text.done(restored?.title ?? '')} />
    {#if request.isBusy && upload}
      <div class="progress small muted">
        <progress value={upload.fraction} aria-label={text.stages[upload.stage]}></progress>
        {text.percent(upload.fraction)}
      </div>
    {/if}
    {#if restored}
      {const { name, secret: ownerSecret } = $derived(restored)}
      <CopyField label={text.link} value={ownerUrl(server.href + roomPath(name), ownerSecret)}>
        <p class="small caution">{text.linkHint}</p>
      </CopyField>
      <p><button class="button primary" type="button" onclick={() => onchoose(name)}>{text.choose}</button></p>
    {/if}
  </form>
</details>

<style>
  details:not([open]) {
    padding-block: var(--gap-2);
  }
  label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-1);
  }
  .progress {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  progress {
    flex: 1;
  }
</style>
