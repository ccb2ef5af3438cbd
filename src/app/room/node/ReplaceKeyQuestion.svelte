<script lang="ts">
  import type { KeyConflict } from '#shared/api'
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import { saveFile } from '../../ui/saveFile.ts'

  interface Props {
    conflict: KeyConflict
    isWorking: boolean
    onreplace: () => void
    oncancel: () => void
  }
  /** Asks before an import replaces a stored key, and offers to save that key, of which this may be the only copy. */
  let { conflict, isWorking, onreplace, oncancel }: Props = $props()
  const { announcer } = useApp()
  const text = nodeText.replacement
  const { name, keyFile } = $derived(conflict.stored)

  function save() {
    saveFile(nodeText.keyFile(name), keyFile)
    announcer.announceNow(nodeText.saved)
  }
</script>

<p class="caution">{text.cost(name, conflict.importedName)}</p>
<div class="actions">
  <button class="button primary" type="button" onclick={save} {@attach button => button.focus()}>
    {text.save(name)}
  </button>
  <button class="button danger" type="button" onclick={onreplace} disabled={isWorking}>{text.confirm}</button>
  <button class="button" type="button" onclick={oncancel} disabled={isWorking}>{commonText.cancel}</button>
</div>
