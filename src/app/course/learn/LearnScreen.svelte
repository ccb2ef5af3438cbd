<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import FailedPart from '../../ui/FailedPart.svelte'
  import { learnText } from '../../i18n/learn/learn.ts'
  import type { Route } from '../../session/navigation/routes.ts'
  import WayBack from '../../ui/WayBack.svelte'

  /** The Learn section: the course, the four pages of the reference, and the page for teachers. */
  let { route }: { route: Extract<Route, { screen: 'learn' }> } = $props()

  const LOADERS = {
    course: () => import('../lessons/CourseMap.svelte'),
    concepts: () => import('./ConceptChapters.svelte'),
    glossary: () => import('./glossary/GlossaryPage.svelte'),
    protocols: () => import('./protocols/ProtocolsPage.svelte'),
    messages: () => import('./MessageCatalogue.svelte'),
    teach: () => import('./teach/TeachPage.svelte')
  }
  const page = $derived(route.page)
</script>

<!-- When the user navigates away, `route` changes before this screen is destroyed. -->
{#if route.screen === 'learn'}
  <div class="learn stack far">
    {#if page !== 'course' && page !== 'teach'}
      <WayBack />
      <header class="flow apart">
        <h1 tabindex="-1">{learnText.pages[page]}</h1>
        <nav class="flow" aria-labelledby="learn-more">
          <span class="muted" id="learn-more">{learnText.morePages}</span>
          {#each Object.entries(learnText.pages) as [name, title] (name)}
            {#if name !== page}<a href="#/learn/{name}">{title}</a>{/if}
          {/each}
        </nav>
      </header>
    {/if}
    {#await LOADERS[page]()}
      <p class="muted">{commonText.loadingScreen}</p>
    {:then { default: Page }}
      <!-- A page reads the state of its history entry when it is created. Only the lists take `entry`. -->
      {#key route.entry}<Page entry={route.entry as never} />{/key}
    {:catch}
      <FailedPart />
    {/await}
  </div>
{/if}

<style>
  header,
  nav {
    gap: 0 var(--gap-4);
  }
  a {
    align-content: center;
    min-height: var(--target);
  }
  .learn :global(.lead) {
    max-width: 46rem;
  }
  .learn :global(.bullets) {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
  @media (max-width: 479px) {
    span {
      display: none;
    }
  }
</style>
