<script lang="ts">
  import type { Snippet } from 'svelte'
  import { commonText } from '../i18n/index.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'

  /** The card beside the diagram. Children put their buttons in an element of class `deeds`. */
  let { title, node, onclose, children }: { title: string; node?: number; onclose?: () => void; children: Snippet } =
    $props()
</script>

<section class="card" aria-label={title}>
  <header>
    <h2>
      {#if node !== undefined}<Avatar publicKey={String(node)} size="28px" eyes="open" />{/if}{title}
    </h2>
    {#if onclose}
      <button class="button plain icon" type="button" onclick={onclose} aria-label={commonText.close}>✕</button>
    {/if}
  </header>
  {@render children()}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--gap-1);
    padding-block: var(--gap-1) var(--gap-3);
  }
  header,
  h2 {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2);
  }
  header {
    min-height: var(--target);
  }
  header button {
    flex: none;
    margin-inline-end: calc(-1 * var(--gap-3));
  }
  section :global(.deeds) {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
    gap: var(--gap-1);
    margin-top: auto;
  }
  section :global(.deeds > .button) {
    padding-inline: var(--gap-2);
    font-size: var(--step-small);
  }
</style>
