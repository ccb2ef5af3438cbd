<script lang="ts">
  import { useApp } from '../../session/appContext.ts'
  import JoinPanel from './JoinPanel.svelte'

  /**
   * A placeholder for content that needs a full node. It offers to join if no node is running. On a
   * light node it shows only an explanation, because the user switches to a full node on the Node
   * screen.
   */
  let { needsNode, needsFull = '' }: { needsNode: string; needsFull?: string } = $props()
  const { session } = useApp()
</script>

{#if session.live}
  <p data-testid="needs-full">{needsFull}</p>
{:else}
  {#if session.tab.phase !== 'starting'}<p>{needsNode}</p>{/if}
  <div><JoinPanel /></div>
{/if}

<style>
  div {
    justify-self: start;
  }
</style>
