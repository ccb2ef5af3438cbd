<script lang="ts">
  /** A row of links to related screens, with the current one underlined. The page has no other tabs. */
  let { label, places }: { label: string; places: readonly { href: string; text: string; isHere?: boolean }[] } =
    $props()
</script>

<nav aria-label={label}>
  {#each places as { href, text, isHere } (href)}
    <a {href} aria-current={isHere ? 'page' : undefined}>
      {text}
    </a>
  {/each}
</nav>

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-1);
  }
  a {
    display: grid;
    place-content: center;
    min-width: var(--target);
    min-height: var(--target);
    padding-inline: var(--gap-3);
    border-block: 3px solid transparent;
    color: var(--muted);
    font-weight: 600;
    text-decoration: none;
  }
  a:hover,
  [aria-current] {
    color: var(--text);
  }
  [aria-current] {
    border-bottom-color: var(--accent);
  }
  @media (max-width: 479px) {
    a {
      padding-inline: var(--gap-2);
    }
  }
  @media (max-width: 389px) {
    nav {
      gap: 0;
      font-size: 0.875rem;
    }
  }
  @media (max-width: 359px) {
    a {
      padding-inline: var(--gap-1);
    }
  }
  @media (forced-colors: active) {
    a {
      border-color: Canvas;
    }
    [aria-current] {
      border-bottom-color: Highlight;
    }
  }
</style>
