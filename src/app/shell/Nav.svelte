<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import { sectionOf, SECTIONS, TAB_HREFS } from '../session/navigation/sections.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'

  /** The main navigation. It is in the header of a wide window, and a bottom bar on a phone. */
  const { router, session } = useApp()
  const current = $derived(sectionOf(router.route))
  const me = $derived(session.live ? session.node.me : null)
</script>

<nav aria-label={commonText.nav.label}>
  {#each SECTIONS as section (section.name)}
    <a href={TAB_HREFS[section.tabs[0]]} aria-current={section === current ? 'true' : undefined}>
      {#if section.name === 'you' && me}
        <Avatar publicKey={me.publicKey} size="22px" />
      {:else}
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d={section.icon} />
        </svg>
      {/if}
      {commonText.nav.sections[section.name]}
    </a>
  {/each}
</nav>

<style>
  nav {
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
    width: 22px;
    height: 22px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  @media (max-width: 859px) {
    a {
      padding: 0 var(--gap-2);
    }
  }
  @media (max-width: 719px) {
    nav {
      position: fixed;
      inset: auto 0 0;
      z-index: 5;
      gap: 0;
      border-top: 1px solid var(--line);
      background: var(--card);
      padding: 0 env(safe-area-inset-right) env(safe-area-inset-bottom) env(safe-area-inset-left);
    }
    a {
      flex: 1;
      flex-direction: column;
      gap: 1px;
      justify-content: center;
      min-height: 56px;
      padding: 0;
      border-radius: 0;
      font-size: 0.75rem;
    }
    [aria-current] {
      background: none;
      box-shadow: inset 0 3px 0 var(--accent);
    }
  }
</style>
