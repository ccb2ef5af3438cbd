<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { retryFailedLoads } from '../session/serverReturn.ts'

  /** Stands in for a part of the page that has not loaded. A browser repeats some failures until the page is reloaded. */
  let { isScreen = false }: { isScreen?: boolean } = $props()
</script>

{#if isScreen}
  <h1 tabindex="-1">{commonText.screenFailed}</h1>
{:else}
  <p class="error" role="alert">{commonText.screenFailed}</p>
{/if}
<p>
  <button class="button" type="button" onclick={() => retryFailedLoads() || location.reload()}>
    {commonText.loadAgain}
  </button>
</p>
