<script lang="ts">
  import type { ImportedKey, KeyConflict } from '#shared/api'
  import { plainTextOf } from '#shared/text/fileText'
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { storageText } from '../../i18n/node/storage.ts'
  import { importKey } from '../../session/node/importKey.ts'
  import { useApp } from '../../session/appContext.ts'
  import { pickedFiles } from '../../ui/pickedFiles.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import ReplaceKeyQuestion from './ReplaceKeyQuestion.svelte'
  import { VERBATIM } from '../../ui/verbatim.ts'

  /**
   * A dialog that takes this tab's key from pasted text or a file, before or after the tab has joined.
   * Nothing changes until the user confirms.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session, announcer } = useApp()
  const hasJoined = session.live
  const words = hasJoined ? nodeText.laterImport : nodeText.firstImport

  /**
   * A key file has at most about 1,000 characters, so anything longer than this is another kind of file.
   */
  const MAX_KEY_TEXT_LENGTH = 4096

  let text = $state('')
  let error = $state('')
  let passphrase = $state('')
  let working = $state(false)
  let conflict = $state.raw<KeyConflict | null>(null)
  let imported = $state.raw<ImportedKey | null>(null)

  async function readFile(event: Event & { currentTarget: HTMLInputElement }) {
    const [file] = pickedFiles(event.currentTarget)
    if (!file) return
    // Clear the field first, so that a rejected file does not leave an earlier key ready to be
    // imported.
    text = ''
    const content = file.size > MAX_KEY_TEXT_LENGTH ? null : plainTextOf(file.name, await file.arrayBuffer())
    error = ''
    if (content === null) error = nodeText.importTooLong
    else if (!content.ok) error = content.message
    else text = content.value
  }
  function submit(event: SubmitEvent) {
    event.preventDefault()
    error = text.length > MAX_KEY_TEXT_LENGTH ? nodeText.importTooLong : ''
    if (error === '') void takeKey(true)
  }
  async function takeKey(asksFirst: boolean) {
    working = true
    const result = await importKey(session, text, passphrase === '' ? null : passphrase, asksFirst)
    working = false
    conflict = 'stored' in result ? result : null
    if (!result.ok) {
      error = conflict === null ? result.message : ''
      return
    }
    text = passphrase = ''
    // The restart of a running node has closed this dialog.
    if (hasJoined) announcer.announceNow(words.done(result.value.name))
    else imported = result.value
  }
  async function join() {
    onclose()
    await session.tab.join()
  }
</script>

<Dialog title={words.title} closable={!working} {onclose}>
  {#if imported}
    <p>{words.done(imported.name)}</p>
    <button class="button primary" type="button" onclick={join}>{nodeText.firstImport.start}</button>
  {:else if conflict}
    <ReplaceKeyQuestion {conflict} isWorking={working} onreplace={() => takeKey(false)} oncancel={onclose} />
  {:else}
    <form class="stack" onsubmit={submit}>
      <p>{words.note}</p>
      <label for="key-text">{nodeText.importText}</label>
      <textarea
        id="key-text"
        class="mono"
        rows="5"
        bind:value={text}
        required
        {...VERBATIM}
        aria-describedby="key-error"
      ></textarea>
      <p>
        <label class="button">
          {nodeText.importFile}<input class="visually-hidden" type="file" onchange={readFile} />
        </label>
      </p>
      <label for="key-passphrase">{storageText.importPassphrase}</label>
      <input id="key-passphrase" type="password" autocomplete="off" bind:value={passphrase} />
      <p id="key-error" class="error" role="alert">{error}</p>
      <div class="actions">
        <button class="button primary" type="submit" disabled={working || text.trim() === ''}>
          {words.submit}
        </button>
        <button class="button" type="button" onclick={onclose} disabled={working}>{commonText.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>
