<script lang="ts">
  import type { TracedMessage } from '#shared/workbench/workbench'
  import { alterationOf } from '#shared/workbench/workbenchText'
  import { viewerText } from '#app/i18n/lab/workbenchViewer'
  import { messageLines } from './narration.ts'

  /** The fields of a message. An altered message appears beside its original. */
  let { message }: { message: TracedMessage } = $props()
</script>

{#snippet fields(json: string, other?: string, title?: string)}
  <div>
    {#if title}<b class="small">{title}</b>{/if}
    {#each messageLines(json, other) as { line, isChanged } (line)}
      <code class="below">
        {#if isChanged}<mark>{line}</mark>{:else}{line}{/if}
      </code>
    {/each}
  </div>
{/snippet}

{#if message.original !== null}<p class="caution">{viewerText.message.alteration(alterationOf(message))}</p>{/if}
<div class="message">
  {#if message.original === null}
    {@render fields(message.text)}
  {:else}
    {@render fields(message.original, message.text, viewerText.message.original)}
    {@render fields(message.text, message.original, viewerText.message.altered)}
  {/if}
</div>

<style>
  .message {
    display: flex;
    gap: var(--gap-1);
  }
  .message > div {
    flex: 1;
    min-width: 0;
    padding: var(--gap-1) var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--ground);
  }
  mark {
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: 700;
  }
</style>
