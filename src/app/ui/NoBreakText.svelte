<script lang="ts">
  import { isolate } from '#core/text/direction'

  /**
   * Renders text without line breaks at hyphens, so that a name such as “Maple-84” stays on one
   * line.
   */
  let { text }: { text: string } = $props()
  /** Right-to-left text stays in one piece, because inline blocks would change its word order. */
  const parts = $derived(isolate(text) === text ? text.split(/(\S+-\S+)/) : [text])
</script>

{#each parts as part, i (i)}
  {#if i % 2 === 1}<span>{part}</span>{:else}{part}{/if}
{/each}

<style>
  /* An inline block wraps internally only if it is wider than the line. */
  span {
    display: inline-block;
  }
</style>
