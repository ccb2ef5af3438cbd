<script lang="ts">
  import { t } from '../i18n/index.ts'
  import { retryFailedLoads } from '../session/serverReturn.ts'

  /** Stands in for a part of the page that has not loaded. A browser repeats some failures until the page is reloaded. */
  let { isScreen = false }: { isScreen?: boolean } = $props()
</script>

{#if isScreen}
  <h1 tabindex="-1">{t.screenFailed}</h1>
{:else}
  <p class="error" role="alert">{t.screenFailed}</p>
{/if}
<p>
  <button class="button" type="button" onclick={() => retryFailedLoads() || location.reload()}>{t.loadAgain}</button>
</p>
