<script lang="ts">
  import { t } from '../../i18n'
  import { learnText } from '../../i18n/learn'
  import { GLOSSARY_HREF, LEARN_HREF, MESSAGES_HREF, PROTOCOLS_HREF } from './learnLinks'
  import type { Route } from '../../shell/routes'
  import TabLinks from '../../ui/TabLinks.svelte'
  import ConceptChapters from './ConceptChapters.svelte'

  /**
   * The Learn screen. Its first page leads to the course and explains the protocol with live
   * numbers from the current room. The other pages are for reference, and load when they are opened.
   */
  let { route }: { route: Extract<Route, { screen: 'learn' }> } = $props()
  const HREFS = {
    concepts: LEARN_HREF,
    glossary: GLOSSARY_HREF,
    protocols: PROTOCOLS_HREF,
    messages: MESSAGES_HREF
  }
  const LOADERS = {
    glossary: () => import('./glossary/GlossaryPage.svelte'),
    protocols: () => import('./protocols/ProtocolsPage.svelte'),
    course: () => import('../lab/lessons/CourseMap.svelte'),
    teach: () => import('./syllabus/SyllabusPage.svelte'),
    messages: () => import('./MessageCatalogue.svelte')
  }
  const page = $derived(route.page)
  const places = $derived(
    (Object.keys(HREFS) as (keyof typeof HREFS)[]).map(name => ({
      href: HREFS[name],
      text: learnText[name],
      isHere: name === page
    }))
  )
</script>

{#if page !== 'course'}<h1 class="visually-hidden" tabindex="-1">{learnText.heading}</h1>{/if}
{#if page !== 'course' && page !== 'teach'}<TabLinks label={learnText.pages} {places} />{/if}
{#if page === 'concepts'}
  <ConceptChapters />
{:else if page === 'glossary' || page === 'messages'}
  {#await LOADERS[page]()}
    <p class="muted">{t.loadingScreen}</p>
  {:then { default: Page }}
    <!-- A page reads the state of its history entry when it is created. -->
    {#key route.entry}<Page entry={route.entry} />{/key}
  {:catch}
    <p role="alert">{t.screenFailed}</p>
  {/await}
{:else if route.screen === 'learn'}
  {#await LOADERS[page]()}
    <p class="muted">{t.loadingScreen}</p>
  {:then { default: Page }}
    <Page />
  {:catch}
    <p role="alert">{t.screenFailed}</p>
  {/await}
{/if}
