<script lang="ts">
  /** A row of links to related screens, with the current one highlighted. */
  let {
    label,
    places
  }: { label: string; places: readonly { href: string; text: string; isHere?: boolean; onclick?: () => void }[] } =
    $props()
</script>

<nav aria-label={label}>
  {#each places as { href, text, isHere, onclick } (href)}<a {href} {onclick} aria-current={isHere ? 'page' : undefined}
      >{text}</a
    >{/each}
</nav>

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }
  a {
    display: grid;
    align-content: center;
    min-height: var(--target);
    padding: 0 var(--gap-4);
    border: 1px solid var(--edge);
    border-radius: 99px;
    color: var(--text);
    font-weight: 600;
    text-decoration: none;
  }
  a:hover {
    border-color: var(--accent);
  }
  [aria-current] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
