<script lang="ts">
  import { t } from '../../i18n/index.ts'
  import { storageText as s } from '../../i18n/node/storage.ts'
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
    error = withKey && passphrase !== repeatedPassphrase ? s.passphraseDiffers : ''
    if (error !== '') return
    working = true
    const result = await session.tab.ask(api => api.exportNode(withKey, passphrase === '' ? null : passphrase))
    working = false
    if (!result.ok) {
      error = result.message
      return
    }
    const { name = 'agent', finalHeight = 0 } = session.node.status ?? {}
    saveFile(s.fileName(name, finalHeight), result.value, 'application/octet-stream')
    announcer.announceNow(s.exported(result.value.length))
    onclose()
  }
</script>

<Dialog title={s.exportTitle} {onclose}>
  <form class="stack" onsubmit={save}>
    <p>{s.exportNote}</p>
    <label class="check"><input type="checkbox" bind:checked={withKey} /> {s.withKey}</label>
    {#if withKey}
      <p class="caution">{s.withKeyWarning}</p>
      <label for="node-passphrase">{s.passphrase}</label>
      <input
        id="node-passphrase"
        type="password"
        autocomplete="new-password"
        bind:value={passphrase}
        aria-describedby="node-passphrase-note"
      />
      <p id="node-passphrase-note" class="muted small">
        {s.passphraseNote}
        {session.tab.key.protection === 'passphrase' ? s.emptyKeepsPassphrase : s.emptyLeavesPlain}
      </p>
      {#if passphrase !== ''}
        <label for="node-passphrase-again">{s.passphraseAgain}</label>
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
      <button class="button primary" type="submit" disabled={working}>{working ? s.exporting : s.exportDo}</button>
      <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
    </div>
  </form>
</Dialog>
