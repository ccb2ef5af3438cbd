<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { ApiResult } from '#shared/apiResult'
  import type { AppFile } from '#shared/apps/apps'
  import { appText } from '../i18n/room/apps.ts'
  import { whenServerReturns } from '../session/serverReturn.ts'
  import { fetchAppFile } from './appRequests.ts'

  /** Downloads one of the room's applications, and passes its HTML to `children`. Use `{#key}` for another `id`. */
  let { id, children }: { id: string; children: Snippet<[string]> } = $props()
  /**
   * An `{#await}` must not hold the application. Svelte runs that block again whenever an effect writes state that
   * its promise is derived from, even if the promise is the same, and may then show the pending branch in between.
   */
  let file = $state.raw<ApiResult<AppFile> | null>(null)

  async function download(): Promise<void> {
    file = null
    file = await fetchAppFile(id)
  }
  void download()
  const isUnreachable = $derived(file?.ok === false && file.code === 'server-unreachable')
  $effect(() => (isUnreachable ? whenServerReturns(() => void download()) : undefined))
</script>

{#if file === null}
  <p class="muted" role="status">{appText.loading}</p>
{:else if file.ok}
  {@render children(file.value.html)}
{:else}
  <p class="caution" role="alert">
    {file.message}
    <button class="link" type="button" onclick={download}>{appText.retry}</button>
  </p>
{/if}
