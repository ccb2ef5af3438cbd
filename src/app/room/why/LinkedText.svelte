<script lang="ts">
  import NoBreakText from '../../ui/NoBreakText.svelte'
  import { glossaryHref } from '../../session/navigation/learnLinks.ts'
  import type { Piece } from './termLinker.ts'

  /** A sentence whose terms link to the glossary. */
  let { pieces }: { pieces: readonly Piece[] } = $props()
</script>

{#each pieces as { text, term }, i (i)}
  {#if term}<a href={glossaryHref(term)}>{text}</a>{:else}<NoBreakText {text} />{/if}
{/each}

<style>
  a {
    color: inherit;
    text-decoration-color: var(--accent);
  }
  a:hover {
    color: var(--accent);
  }
</style>
