<script lang="ts">
  import { onDestroy } from 'svelte'
  import { BACKUP_NODE_START, backupNodeEnd } from '#shared/backupLayout'
  import { IMPORT_ROLLED_BACK } from '#shared/api'
  import type { ImportedNode, KeyConflict } from '#shared/api'
  import { commonText } from '../../i18n/index.ts'
  import { storageText } from '../../i18n/node/storage.ts'
  import { useApp } from '../../session/appContext.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { importNode, startImportedNode } from '../../session/node/replaceNode.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import ReplaceKeyQuestion from './ReplaceKeyQuestion.svelte'

  /**
   * A dialog that imports a node from an exported file. If the import fails, the current node's
   * data is unchanged.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session, announcer } = useApp()

  /**
   * The largest file that a node imports. Two copies of a larger file would not fit in a tab's
   * memory.
   */
  const MAX_FILE_BYTES = 256 * 1024 * 1024

  let file = $state.raw<File | null>(null)
  let passphrase = $state('')
  let error = $state('')
  let working = $state(false)
  let conflict = $state.raw<KeyConflict | null>(null)
  let done = $state.raw<ImportedNode | null>(null)
  /** Resolves to the node that the latest attempt has imported, if any. */
  let attempt: Promise<ImportedNode | null> = Promise.resolve(null)

  // The stored node has changed, so the tab must become it even if the user leaves by going Back.
  onDestroy(() => void attempt.then(async imported => imported && startImportedNode(session, imported)))

  /** A server's backup can be far larger than a tab's memory, and a tab needs only its first part. */
  async function withoutHistory(chosen: File): Promise<Blob> {
    const start = new Uint8Array(await chosen.slice(0, BACKUP_NODE_START).arrayBuffer())
    return chosen.slice(0, backupNodeEnd(start) ?? chosen.size)
  }

  function submit(event: SubmitEvent) {
    event.preventDefault()
    attempt = importFile(true)
  }
  function replaceKey() {
    working = true
    attempt = importFile(false).finally(() => {
      working = false
      conflict = null
    })
  }
  async function importFile(asksFirst: boolean): Promise<ImportedNode | null> {
    if (file === null) return null
    // The browser cannot read a file that was overwritten, or whose drive was removed, after the
    // user chose it.
    const node = await withoutHistory(file).catch(() => null)
    error = node !== null && node.size > MAX_FILE_BYTES ? storageText.importTooLarge(MAX_FILE_BYTES) : ''
    if (error !== '') return null
    const content = (await node?.arrayBuffer().catch(() => null)) ?? null
    if (content === null) {
      error = storageText.importGone
      return null
    }
    working = true
    const result = await importNode(session, new Uint8Array(content), passphrase === '' ? null : passphrase, asksFirst)
    working = false
    if (result.ok) done = result.value
    else if ('stored' in result) conflict = result
    else error = result.message
    // Rolling back restarts the node, which closes this dialog, so the error is also announced.
    if (!result.ok && result.code === IMPORT_ROLLED_BACK)
      announcer.announceNow(storageText.importUndone(result.message))
    return result.ok ? result.value : null
  }
</script>

<Dialog title={storageText.importTitle} closable={!working && done === null} {onclose}>
  {#if done}
    <p>{storageText.imported(done.finalHeight, shortHash(done.agentId, 12))}</p>
    {#if done.isRestoredAuthority}<p>{storageText.importedAuthority}</p>{/if}
    <button class="button primary" type="button" onclick={onclose}>{storageText.go}</button>
  {:else if conflict}
    <ReplaceKeyQuestion {conflict} isWorking={working} onreplace={replaceKey} oncancel={onclose} />
  {:else}
    <form class="stack" onsubmit={submit}>
      <p>{storageText.importNote}</p>
      <label for="node-file">{storageText.importFile}</label>
      <input
        id="node-file"
        type="file"
        required
        onclick={event => ((event.currentTarget.value = ''), (file = null))}
        onchange={event => (file = event.currentTarget.files?.[0] ?? null)}
      />
      <label for="node-file-passphrase">{storageText.importPassphrase}</label>
      <input id="node-file-passphrase" type="password" autocomplete="off" bind:value={passphrase} />
      <p class="error" role="alert">{error}</p>
      <div class="actions">
        <button class="button danger" type="submit" disabled={working || file === null}>
          {working ? storageText.importing : storageText.importDo}
        </button>
        <button class="button" type="button" onclick={onclose} disabled={working}>{commonText.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>
