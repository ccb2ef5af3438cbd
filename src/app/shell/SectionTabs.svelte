<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { useApp } from '../session/appContext.ts'
  import { sectionOf, TAB_HREFS, tabOf } from '../session/navigation/sections.ts'
  import TabLinks from '../ui/TabLinks.svelte'

  /**
   * The title of every screen: its section's name, followed by the section's tabs. A screen whose
   * own heading would only repeat its tab keeps that heading for screen readers alone.
   */
  const { router } = useApp()
  /** How many tabs fit beside the section's name on a phone. */
  const MAX_TABS_BESIDE_NAME = 5
  const section = $derived(sectionOf(router.route))
  const current = $derived(tabOf(router.route))
</script>

<div class={['section', { crowded: section !== null && section.tabs.length > MAX_TABS_BESIDE_NAME }]}>
  {#if section}
    {const name = $derived(commonText.nav.sections[section.name])}
    <p>{name}</p>
    {#if section.tabs.length > 1}
      <TabLinks
        label={name}
        places={section.tabs.map(tab => ({
          href: TAB_HREFS[tab],
          text: commonText.nav.tabs[tab],
          isHere: tab === current
        }))}
      />
    {/if}
  {/if}
</div>

<style>
  .section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-3);
    min-height: var(--target);
  }
  p {
    font-size: var(--step-2);
    font-weight: 750;
    letter-spacing: -0.02em;
  }
  @media (max-width: 479px) {
    .section {
      container-type: inline-size;
      column-gap: var(--gap-2);
    }
    /* The tabs give up their padding before they wrap. A media query would not count the scroll bar. */
    .section :global(a) {
      padding-inline: clamp(2px, (100cqi - 17.5rem) / 12, var(--gap-2));
    }
    /* So many tabs need the whole row. The main navigation still shows the section's name. */
    .crowded p {
      display: none;
    }
    .crowded :global(nav) {
      flex: 1;
      justify-content: space-between;
      gap: 0;
    }
    p {
      font-size: var(--step-1);
    }
  }
</style>
