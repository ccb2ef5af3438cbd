<script lang="ts">
  import { BACKUP_NODE_START, backupNodeEnd } from '#shared/backupLayout'
  import { IMPORT_ROLLED_BACK } from '#shared/api'
  import type { ImportedNode } from '#shared/api'
  import { t } from '../../i18n'
  import { storageText as s } from '../../i18n/node/storage'
  import { useApp } from '../../session/appContext'
  import { shortHash } from '../../i18n/format'
  import { importNode, startImportedNode } from '../../session/node/replaceNode'
  import Dialog from '../../ui/Dialog.svelte'
  import ReplacedKey from './ReplacedKey.svelte'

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
  let done = $state.raw<ImportedNode | null>(null)

  /** A server's backup can be far larger than a tab's memory, and a tab needs only its first part. */
  async function withoutHistory(chosen: File): Promise<Blob> {
    const start = new Uint8Array(await chosen.slice(0, BACKUP_NODE_START).arrayBuffer())
    return chosen.slice(0, backupNodeEnd(start) ?? chosen.size)
  }

  async function importFile(event: SubmitEvent) {
    event.preventDefault()
    if (file === null) return
    // The browser cannot read a file that was overwritten, or whose drive was removed, after the
    // user chose it.
    const node = await withoutHistory(file).catch(() => null)
    error = node !== null && node.size > MAX_FILE_BYTES ? s.importTooLarge(MAX_FILE_BYTES) : ''
    if (error !== '') return
    const content = (await node?.arrayBuffer().catch(() => null)) ?? null
    if (content === null) {
      error = s.importGone
      return
    }
    working = true
    const result = await importNode(session, new Uint8Array(content), passphrase === '' ? null : passphrase)
    working = false
    if (result.ok) done = result.value
    else error = result.message
    // Rolling back restarts the node, which closes this dialog, so the error is also announced.
    if (!result.ok && result.code === IMPORT_ROLLED_BACK) announcer.announceNow(s.importUndone(result.message))
  }
  async function startNode() {
    const imported = done!
    onclose()
    await startImportedNode(session, imported)
  }
</script>

<Dialog title={s.importTitle} closable={!working && done === null} {onclose}>
  {#if done}
    <p>{s.imported(done.finalHeight, shortHash(done.agentId, 12))}</p>
    {#if done.isRestoredAuthority}<p>{s.importedAuthority}</p>{/if}
    {#if done.replaced !== null}<ReplacedKey text={done.replaced} note={s.importedOld} />{/if}
    <button class="button primary" type="button" onclick={startNode}>{s.go}</button>
  {:else}
    <form class="stack" onsubmit={importFile}>
      <p>{s.importNote}</p>
      <label for="node-file">{s.importFile}</label>
      <input
        id="node-file"
        type="file"
        required
        onclick={event => ((event.currentTarget.value = ''), (file = null))}
        onchange={event => (file = event.currentTarget.files?.[0] ?? null)}
      />
      <label for="node-file-passphrase">{s.importPassphrase}</label>
      <input id="node-file-passphrase" type="password" autocomplete="off" bind:value={passphrase} />
      <p class="error" role="alert">{error}</p>
      <div class="actions">
        <button class="button danger" type="submit" disabled={working || file === null}>
          {working ? s.importing : s.importDo}
        </button>
        <button class="button" type="button" onclick={onclose} disabled={working}>{t.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>
