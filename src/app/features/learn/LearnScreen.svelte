<script lang="ts">
  import { t } from '../../i18n'
  import { learnText } from '../../i18n/learn'
  import { useApp } from '../../shell/appContext'
  import { LEARN_HREF, MESSAGES_HREF } from './learnLinks'
  import type { Route } from '../../shell/routes'
  import TabLinks from '../../ui/TabLinks.svelte'
  import ConceptChapters from './ConceptChapters.svelte'

  /**
   * The Learn screen, which explains the protocol with live numbers from the current room and
   * documents every message down to its bytes.
   */
  let { route }: { route: Extract<Route, { screen: 'learn' }> } = $props()
  const { session } = useApp()
  const places = $derived([
    { href: LEARN_HREF, text: learnText.concepts, isHere: route.page === 'concepts' },
    { href: MESSAGES_HREF, text: learnText.messages, isHere: route.page === 'messages' },
    { href: '#/lab/lessons', text: learnText.lessons },
    { href: '#/agent', text: learnText.guide, onclick: () => session.settings.change({ guided: true }) }
  ])
</script>

<h1 tabindex="-1">{learnText.heading}</h1>
<TabLinks label={learnText.pages} {places} />
{#if route.page === 'concepts'}
  <ConceptChapters />
{:else}
  {#await import('./MessageCatalogue.svelte')}
    <p class="muted">{t.loadingScreen}</p>
  {:then { default: MessageCatalogue }}
    <MessageCatalogue entry={route.entry} />
  {:catch}
    <p role="alert">{t.screenFailed}</p>
  {/await}
{/if}
