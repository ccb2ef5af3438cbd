<script lang="ts">
  import { votesText } from '../../i18n/chain/blockVotes.ts'
  import { useApp } from '../../session/appContext.ts'

  /** Opens the lab's replay of the room at a block, if this tab's node counted votes for it. */
  let { block }: { block: { hash: string; height: number } } = $props()
  const { session } = useApp()
</script>

{#if session.full && (session.node.blocks.get(block.hash)?.notarisedWeight ?? 0) > 0}
  <a class="button" href="#/lab/room?block={block.height}">{votesText.replay}</a>
{/if}
