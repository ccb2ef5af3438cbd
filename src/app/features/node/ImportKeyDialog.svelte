<script lang="ts">
  import { plainTextOf } from '#bridge/text/fileText'
  import { t } from '../../i18n'
  import { nodeText } from '../../i18n/node/node'
  import { useApp } from '../../shell/appContext'
  import { shortHash } from '../../ui/format'
  import { pickedFiles } from '../../ui/pickedFiles'
  import Dialog from '../../ui/Dialog.svelte'
  import ReplacedKey from './ReplacedKey.svelte'
  import { VERBATIM } from '../../ui/verbatim'

  /**
   * A dialog that replaces this tab's agent with a key from pasted text or a file. Nothing changes
   * until the user confirms.
   */
  let { onclose }: { onclose: () => void } = $props()
  const { session } = useApp()

  /**
   * A key file has a few hundred characters, so anything longer than this is another kind of file.
   */
  const MAX_KEY_TEXT_LENGTH = 4096

  let text = $state('')
  let error = $state('')
  let imported = $state.raw<{ agentId: string; replaced: string | null } | null>(null)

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
  async function replaceKey(event: SubmitEvent) {
    event.preventDefault()
    error = text.length > MAX_KEY_TEXT_LENGTH ? nodeText.importTooLong : ''
    if (error !== '') return
    const result = await session.tab.ask(api => api.importKey(text))
    if (!result.ok) {
      error = result.message
      return
    }
    text = ''
    imported = result.value
  }
  async function restart() {
    onclose()
    await session.tab.restart()
  }
</script>

<Dialog title={nodeText.importTitle} {onclose}>
  {#if imported}
    <p>{nodeText.importDone(shortHash(imported.agentId, 12))}</p>
    {#if imported.replaced !== null}<ReplacedKey text={imported.replaced} note={nodeText.importOld} />{/if}
    <button class="button primary" type="button" onclick={restart}>{nodeText.restart}</button>
  {:else}
    <form class="stack" onsubmit={replaceKey}>
      <p>{nodeText.importNote}</p>
      <label for="key-text">{nodeText.importText}</label>
      <textarea
        id="key-text"
        class="mono"
        rows="5"
        bind:value={text}
        required
        {...VERBATIM}
        aria-describedby="key-error"></textarea>
      <label for="key-file">{nodeText.importFile}</label>
      <input id="key-file" type="file" onchange={readFile} />
      <p id="key-error" class="error" role="alert">{error}</p>
      <div class="actions">
        <button class="button danger" type="submit" disabled={text.trim() === ''}>{nodeText.importDo}</button>
        <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
      </div>
    </form>
  {/if}
</Dialog>
