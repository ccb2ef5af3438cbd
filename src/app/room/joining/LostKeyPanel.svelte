<script lang="ts">
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import ImportKeyDialog from '../node/ImportKeyDialog.svelte'

  /** Lets the user choose between a saved key and a new agent, after the browser has lost the stored key. */
  let { message }: { message: string } = $props()
  const { session } = useApp()
  let isImporting = $state(false)
</script>

<section class="card stack" aria-label={nodeText.lost.title} {@attach card => card.scrollIntoView({ block: 'center' })}>
  <h2>{nodeText.lost.title}</h2>
  <p>{message}</p>
  <div class="actions">
    <button class="button primary" type="button" onclick={() => (isImporting = true)} aria-haspopup="dialog">
      {nodeText.firstImport.title}
    </button>
    <button class="button" type="button" onclick={() => session.tab.replaceLostKey()}>{nodeText.lost.newAgent}</button>
  </div>
</section>
{#if isImporting}<ImportKeyDialog onclose={() => (isImporting = false)} />{/if}
