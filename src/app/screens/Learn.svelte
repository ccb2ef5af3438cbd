<script lang="ts">
  import { t } from '../i18n'
  import { learnText } from '../i18n/learn'
  import { useApp } from '../context'
  import { LEARN_HREF, MESSAGES_HREF } from '../logic/learnLinks'
  import type { Route } from '../routes'
  import TabLinks from '../components/Places.svelte'
  import ConceptChapters from './learn/Concepts.svelte'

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
  {#await import('./learn/Messages.svelte')}
    <p class="muted">{t.loadingScreen}</p>
  {:then { default: MessageCatalogue }}
    <MessageCatalogue entry={route.entry} />
  {:catch}
    <p role="alert">{t.screenFailed}</p>
  {/await}
{/if}
