<script lang="ts">
  import { useFrame } from '../../embed/frameContext'
  import { t } from '../../i18n'
  import { labText } from '../../i18n/lab'

  /** Links to the parts of the Experiment section. `here` is the address of the current one. */
  let { here }: { here: string } = $props()

  const places = [
    { href: '#/lab', text: labText.lab },
    { href: '#/lab/lessons', text: labText.lessons },
    { href: '#/lab/levels', text: labText.levels },
    { href: '#/lab/workbench', text: labText.workbench }
  ]
</script>

{#if useFrame() !== undefined}<nav aria-label={t.nav.sections.lab}>
    {#each places as { href, text } (href)}<a {href} aria-current={href === here ? 'page' : undefined}>{text}</a>{/each}
  </nav>{/if}

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-2);
    flex: 1 1 auto;
  }
  a {
    display: grid;
    place-content: center;
    min-width: var(--target);
    min-height: var(--target);
    padding-inline: var(--gap-2);
    color: var(--muted);
    font-weight: 600;
    text-decoration: none;
  }
  a:hover,
  [aria-current] {
    color: var(--text);
  }
  [aria-current] {
    box-shadow: inset 0 -3px 0 var(--accent);
  }
  @media (max-width: 719px) {
    nav {
      gap: 0;
      font-size: 0.875rem;
    }
    a {
      padding-inline: 6px;
    }
  }
</style>
