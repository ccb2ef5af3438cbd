<script lang="ts">
  import { nonBreaking } from '../i18n/nonBreaking.ts'

  /** Text in which backticks mark code. */
  let { text }: { text: string } = $props()
</script>

{#each text.split('`') as piece, index (index)}
  {#if index % 2 === 1}<code>{piece}</code>{:else}{nonBreaking(piece)}{/if}
{/each}
