<script lang="ts">
  import { t } from '../i18n'
  import { useApp } from '../context'
  import { entryOf } from '../screenTable'
  import Places from './Places.svelte'

  /**
   * Links to the screens of the current navigation entry. Hidden if there is only one, and in the
   * lab, which needs the space and has its own links.
   */
  const { router } = useApp()
  const entry = $derived(entryOf(router.route.screen))
</script>

{#if entry && entry.places.length > 1 && router.route.screen !== 'lab'}
  <Places label={t.nav[entry.name]} places={entry.places.map(({ screen, href }) => ({ href, text: t.nav[screen], isHere: router.route.screen === screen }))} />
{/if}
