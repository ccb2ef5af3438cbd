<script lang="ts">
  import { handText } from '../../i18n/agent/handPlay.ts'
  import type { Route } from '../../session/navigation/routes.ts'
  import HandPlay from './hand/HandPlay.svelte'
  import SavedMatch from './saved/SavedMatch.svelte'

  /** A match outside any room: one that the user plays by hand, or one from a file. */
  let { route }: { route: Extract<Route, { screen: 'match' }> } = $props()
</script>

{#if route.view === 'saved'}
  <SavedMatch />
{:else}
  <h1 class="visually-hidden" tabindex="-1">{handText.heading}</h1>
  <HandPlay />
{/if}
