<script lang="ts">
  import { t } from '../../i18n'
  import { nodeText } from '../../i18n/node/node'
  import CopyButton from '../../ui/CopyButton.svelte'

  /**
   * Shows the key that an import replaced, so that the user can save it. This may be its only
   * remaining copy.
   */
  let { text, note }: { text: string; note: string } = $props()
</script>

<p>{note}</p>
<p class="old"><code>{text}</code></p>
<p><CopyButton {text} what={nodeText.sections.key} label={t.copy} /></p>

<style>
  .old {
    padding: var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--raised);
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
