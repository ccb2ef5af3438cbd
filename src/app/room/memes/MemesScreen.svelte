<script lang="ts">
  import type { Route } from '../../session/navigation/routes.ts'
  import { commonText } from '../../i18n/index.ts'
  import { memeText } from '../../i18n/social/memes.ts'
  import { GALLERY_HREF } from '../../session/navigation/routes.ts'
  import { HiddenMemes } from './gallery/hiddenMemes.svelte.ts'
  import { useApp } from '../../session/appContext.ts'
  import { browserStorage } from '../../session/browserStorage.ts'
  import TabLinks from '../../ui/TabLinks.svelte'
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
    { href: '#/memes', text: memeText.tabs.studio, isHere: route.view === 'studio' },
    { href: GALLERY_HREF, text: memeText.tabs.gallery, isHere: route.view !== 'studio' }
  ])
</script>

<h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.memes}</h1>
<div class="flow apart">
  <TabLinks label={memeText.tabs.label} places={tabs} />
  <a class="small" href="#/agent">{memeText.toAgent}</a>
</div>
{#if route.view === 'studio'}
  <MemeStudio remixOf={route.meme} />
{:else if route.view === 'meme' && route.meme !== null}
  <MemeDetail id={route.meme} {hidden} />
{:else}
  <Gallery {hidden} />
{/if}

<style>
  div {
    margin-top: calc(-1 * var(--gap-3));
    row-gap: 0;
  }
  a {
    align-content: center;
    min-height: var(--target);
  }
</style>
