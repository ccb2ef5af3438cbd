<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import { eraseAgent } from '../../session/node/replaceNode.ts'
  import Dialog from '../../ui/Dialog.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import { saveKey } from './saveKey.ts'

  /**
   * Lets the user stop the node, start a new room or erase the agent. Erasing cannot be undone, so
   * it asks for confirmation and offers to save the key first.
   */
  const app = useApp()
  const { session, announcer, overlay } = app
  let isConfirmingErase = $state(false)
  const name = $derived(session.node.status?.name ?? '')

  async function erase() {
    isConfirmingErase = false
    const result = await eraseAgent(session)
    announcer.announceNow(result.ok ? nodeText.erased : nodeText.failed(nodeText.erase, result.message))
  }
</script>

<Disclosure id="stop" title={nodeText.sections.end} summary={nodeText.summaries.end}>
  <div class="choices">
    <div>
      <button class="button" type="button" onclick={() => session.tab.stop()}>{nodeText.stop}</button>
      <p class="muted small">{nodeText.stopNote}</p>
    </div>
    {#if session.tab.ownNetwork}
      <div>
        <button class="button" type="button" onclick={() => (overlay.open = 'newRoom')} aria-haspopup="dialog">
          {nodeText.newNetwork}
        </button>
        <p class="muted small">{nodeText.newNetworkNote}</p>
      </div>
    {/if}
    <div>
      <button class="button danger" type="button" onclick={() => (isConfirmingErase = true)} aria-haspopup="dialog">
        {nodeText.erase}
      </button>
      <p class="muted small">{nodeText.eraseNote}</p>
    </div>
  </div>
</Disclosure>
{#if isConfirmingErase}
  <Dialog title={nodeText.eraseTitle(name)} onclose={() => (isConfirmingErase = false)}>
    <p>{nodeText.eraseText}</p>
    <div class="actions">
      <button class="button" type="button" onclick={() => saveKey(app)}>{nodeText.eraseKeep}</button>
      <button class="button danger" type="button" onclick={erase}>{nodeText.eraseDo}</button>
      <button class="button" type="button" onclick={() => (isConfirmingErase = false)}>{commonText.cancel}</button>
    </div>
  </Dialog>
{/if}

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-4);
  }
</style>
