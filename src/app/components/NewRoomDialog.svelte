<script lang="ts">
  import { t } from '../i18n'
  import { nodeText } from '../i18n/node'
  import { useApp } from '../context'
  import { foundNetwork } from '../state/node/replace'
  import Dialog from './Dialog.svelte'

  /** Archives this browser's own room and founds a new one, after confirmation. */
  let { onclose }: { onclose: () => void } = $props()
  const { session, announcer } = useApp()

  async function found() {
    onclose()
    const result = await foundNetwork(session)
    if (!result.ok) announcer.answer(nodeText.failed(nodeText.newNetwork, result.message))
  }
</script>

<Dialog title={nodeText.newNetworkTitle} {onclose}>
  <p>{nodeText.newNetworkText}</p>
  <div class="actions">
    <button class="button primary" type="button" onclick={found}>{nodeText.newNetworkDo}</button>
    <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
  </div>
</Dialog>
