<script lang="ts">
  import { t } from '../i18n'
  import { useApp } from './appContext'
  import { navEntryOf } from './screenTable'
  import TabLinks from '../ui/TabLinks.svelte'

  /**
   * Links to the screens of the current navigation entry. Hidden if there is only one, and in the
   * lab, which needs the space and has its own links.
   */
  const { router } = useApp()
  const entry = $derived(navEntryOf(router.route.screen))
</script>

{#if entry && entry.links.length > 1 && router.route.screen !== 'lab'}
  <TabLinks
    label={t.nav[entry.name]}
    places={entry.links.map(({ screen, href }) => ({
      href,
      text: t.nav[screen],
      isHere: router.route.screen === screen
    }))}
  />
{/if}
