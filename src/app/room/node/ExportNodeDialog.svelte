<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { storageText } from '../../i18n/node/storage.ts'
  import { useApp } from '../../session/appContext.ts'
  import { saveFile } from '../../ui/saveFile.ts'
  import Dialog from '../../ui/Dialog.svelte'

  /**
   * A dialog that exports the whole node as a file. The key is included only on request, after a
   * warning.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session, announcer } = useApp()
  let withKey = $state(false)
  let passphrase = $state('')
  let repeatedPassphrase = $state('')
  let error = $state('')
  let working = $state(false)

  async function save(event: SubmitEvent) {
    event.preventDefault()
    error = withKey && passphrase !== repeatedPassphrase ? storageText.passphraseDiffers : ''
    if (error !== '') return
    working = true
    const result = await session.tab.ask(api => api.exportNode(withKey, passphrase === '' ? null : passphrase))
    working = false
    if (!result.ok) {
      error = result.message
      return
    }
    const { name = 'agent', finalHeight = 0 } = session.node.status ?? {}
    saveFile(storageText.fileName(name, finalHeight), result.value, 'application/octet-stream')
    announcer.announceNow(storageText.exported(result.value.length))
    onclose()
  }
</script>

<Dialog title={storageText.exportTitle} {onclose}>
  <form class="stack" onsubmit={save}>
    <p>{storageText.exportNote}</p>
    <label class="check"><input type="checkbox" bind:checked={withKey} /> {storageText.withKey}</label>
    {#if withKey}
      <p class="caution">{storageText.withKeyWarning}</p>
      <label for="node-passphrase">{storageText.passphrase}</label>
      <input
        id="node-passphrase"
        type="password"
        autocomplete="new-password"
        bind:value={passphrase}
        aria-describedby="node-passphrase-note"
      />
      <p id="node-passphrase-note" class="muted small">
        {storageText.passphraseNote}
        {session.tab.key.protection === 'passphrase' ? storageText.emptyKeepsPassphrase : storageText.emptyLeavesPlain}
      </p>
      {#if passphrase !== ''}
        <label for="node-passphrase-again">{storageText.passphraseAgain}</label>
        <input
          id="node-passphrase-again"
          type="password"
          autocomplete="new-password"
          bind:value={repeatedPassphrase}
          required
        />
      {/if}
    {/if}
    <p class="error" role="alert">{error}</p>
    <div class="actions">
      <button class="button primary" type="submit" disabled={working}>
        {working ? storageText.exporting : storageText.exportDo}
      </button>
      <button class="button" type="button" onclick={onclose}>{commonText.cancel}</button>
    </div>
  </form>
</Dialog>
