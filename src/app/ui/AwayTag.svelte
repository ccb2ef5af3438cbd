<script lang="ts">
  import { searchText } from '../i18n/ui/agentSearch.ts'
  import { useApp } from '../session/appContext.ts'

  /** Marks an agent that is not in the room. It sits on its positioned parent's upper edge, so it moves nothing. */
  let { publicKey }: { publicKey: string } = $props()
  const { session } = useApp()
</script>

{#if session.node.agentOf(publicKey)?.online === false}<span>{searchText.away}</span>{/if}

<style>
  span {
    position: absolute;
    inset-block-start: var(--tag-top, -0.25rem);
    inset-inline-end: var(--gap-3);
    padding-inline: 0.3em;
    border-radius: 99px;
    background: var(--card);
    color: var(--muted);
    font-size: 0.75rem;
    line-height: 1;
  }
</style>
