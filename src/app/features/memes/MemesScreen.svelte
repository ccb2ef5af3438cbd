<script lang="ts">
  import type { Route } from '../../shell/routes'
  import { memeText } from '../../i18n/memes'
  import { GALLERY_HREF } from '../../shell/routes'
  import { HiddenMemes } from './gallery/hiddenMemes.svelte'
  import { useApp } from '../../shell/appContext'
  import { browserStorage } from '../../session/browserStorage'
  import Gallery from './gallery/Gallery.svelte'
  import MemeDetail from './gallery/MemeDetail.svelte'
  import MemeStudio from './studio/MemeStudio.svelte'

  /** The Memes screen, with a studio for creating memes and a gallery of the memes on the chain. */
  let { route }: { route: Extract<Route, { screen: 'memes' }> } = $props()
  const { session } = useApp()
  const hidden = new HiddenMemes(browserStorage())
  $effect(hidden.follow)
  $effect(() => (route.view === 'studio' ? undefined : session.tab.social.subscribe()))
  const tabs = $derived([
    { href: '#/memes', text: memeText.tabs.studio, current: route.view === 'studio' },
    { href: GALLERY_HREF, text: memeText.tabs.gallery, current: route.view !== 'studio' }
  ])
</script>

<header>
  <div>
    <h1 tabindex="-1">{memeText.heading}</h1>
    <p class="muted">{memeText.lead}</p>
  </div>
  <nav aria-label={memeText.tabs.label}>
    {#each tabs as tab (tab.href)}<a href={tab.href} aria-current={tab.current ? 'page' : undefined}>{tab.text}</a
      >{/each}
  </nav>
</header>
{#if route.view === 'studio'}
  <MemeStudio remixOf={route.meme} />
{:else if route.view === 'meme' && route.meme !== null}
  <MemeDetail id={route.meme} {hidden} />
{:else}
  <Gallery {hidden} />
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: space-between;
    gap: var(--gap-3);
  }
  nav {
    display: flex;
    border: 1px solid var(--edge);
    border-radius: 99px;
    overflow: hidden;
  }
  nav a {
    display: grid;
    place-items: center;
    min-height: var(--target);
    padding: 0 var(--gap-4);
    color: var(--muted);
    font-weight: 600;
    text-decoration: none;
  }
  nav a:focus-visible {
    outline-offset: -3px;
    border-radius: 99px;
  }
  nav [aria-current] {
    background: var(--accent-soft);
    color: var(--text);
    box-shadow: inset 0 -3px 0 var(--accent);
  }
  @media (max-width: 719px) {
    header p {
      display: none;
    }
  }
</style>
