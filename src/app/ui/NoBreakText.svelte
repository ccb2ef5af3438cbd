<script lang="ts">
  /**
   * Renders text without line breaks at hyphens, so that a name such as “Maple-84” stays on one
   * line.
   */
  let { text }: { text: string } = $props()
</script>

{#each text.split(/(\S+-\S+)/) as part, i (i)}{#if i % 2 === 1}<span>{part}</span>{:else}{part}{/if}{/each}

<style>
  /* An inline block wraps internally only if it is wider than the line. */
  span {
    display: inline-block;
  }
</style>
