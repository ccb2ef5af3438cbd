<script lang="ts">
  import { t } from '../i18n'
  import { useApp } from './appContext'
  import { NAV_ENTRIES, navEntryOf } from './screenTable'
  import Avatar from '../ui/avatars/Avatar.svelte'

  /**
   * The main navigation, with seven entries. On a phone it is a bottom bar and "You" is in the
   * header. In a wide window, all entries are in the header.
   */
  const { router, session } = useApp()
  const current = $derived(navEntryOf(router.route.screen))
  const me = $derived(session.live ? session.node.me : null)
</script>

{#snippet navLink(entry: (typeof NAV_ENTRIES)[number])}
  <a
    class={entry.name}
    href={entry.links[0].href}
    aria-current={entry === current ? (entry.links[0].screen === router.route.screen ? 'page' : 'true') : undefined}
  >
    {#if entry.name === 'you' && me}<Avatar publicKey={me.publicKey} size="26px" />{:else}<svg
        viewBox="0 0 24 24"
        aria-hidden="true"><path d={entry.icon} /></svg
      >{/if}
    {t.nav[entry.name]}
  </a>
{/snippet}

<nav aria-label={t.nav.label}>
  <ul>
    {#each NAV_ENTRIES.slice(0, -1) as entry (entry.name)}<li>{@render navLink(entry)}</li>{/each}
  </ul>
  {@render navLink(NAV_ENTRIES.at(-1)!)}
</nav>

<style>
  nav,
  ul {
    display: flex;
    gap: var(--gap-1);
  }
  a {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    min-height: var(--target);
    padding: 0 var(--gap-4);
    border-radius: 99px;
    color: var(--muted);
    font-weight: 600;
    text-decoration: none;
    white-space: nowrap;
  }
  a:hover {
    color: var(--text);
  }
  [aria-current] {
    background: var(--accent-soft);
    color: var(--text);
  }
  a > svg {
    width: 20px;
    height: 20px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  @media (max-width: 1219px) {
    a {
      padding: 0 var(--gap-3);
    }
    li a > svg {
      display: none;
    }
  }
  @media (max-width: 959px) {
    a {
      padding: 0 5px;
      font-size: 0.9375rem;
    }
  }
  @media (max-width: 719px) {
    ul {
      position: fixed;
      inset: auto 0 0;
      z-index: 5;
      gap: 0;
      border-top: 1px solid var(--line);
      background: var(--card);
      padding-bottom: env(safe-area-inset-bottom);
    }
    li {
      flex: 1 1 auto;
      min-width: var(--target);
    }
    li a {
      flex-direction: column;
      gap: 1px;
      justify-content: center;
      min-height: 56px;
      padding: 0;
      border-radius: 0;
      font-size: 0.75rem;
    }
    li a > svg {
      display: block;
    }
    li [aria-current] {
      background: none;
      box-shadow: inset 0 3px 0 var(--accent);
    }
  }
</style>
