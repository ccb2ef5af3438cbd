<script lang="ts">
  import type { ConflictRule } from '#shared/views/room'
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import { createNewNetwork } from '../../session/node/replaceNode.ts'
  import ConflictRuleChoice from '../../ui/ConflictRuleChoice.svelte'
  import Dialog from '../../ui/Dialog.svelte'

  /** Archives this browser's own room and founds a new one, after confirmation. */
  let { onclose }: { onclose: () => void } = $props()
  const { session, announcer } = useApp()
  let conflicts = $state<ConflictRule>('majority')

  async function foundRoom() {
    onclose()
    const result = await createNewNetwork(session, conflicts)
    if (!result.ok) announcer.announceNow(nodeText.failed(nodeText.newNetwork, result.message))
  }
</script>

<Dialog title={nodeText.newNetworkTitle} {onclose}>
  <p>{nodeText.newNetworkText}</p>
  <ConflictRuleChoice bind:rule={conflicts} />
  <div class="actions">
    <button class="button primary" type="button" onclick={foundRoom}>{nodeText.newNetworkDo}</button>
    <button class="button" type="button" onclick={onclose}>{commonText.cancel}</button>
  </div>
</Dialog>
