<script lang="ts">
  import type { Snippet } from 'svelte'
  import { appText } from '../../i18n/room/apps'
  import { fetchAppFile } from './appRequests'

  /** Downloads one of the room's applications, and passes its HTML to `children`. */
  let { id, children }: { id: string; children: Snippet<[string]> } = $props()
  /** A prop reports a change with each new board of the class, whereas a derived value compares. */
  const sameId = $derived(id)
  let download = $derived(fetchAppFile(sameId))
</script>

{#await download}
  <p class="muted" role="status">{appText.loading}</p>
{:then file}
  {#if file.ok}
    {@render children(file.value.html)}
  {:else}
    <p class="caution" role="alert">
      {file.message}
      <button class="link" type="button" onclick={() => (download = fetchAppFile(id))}>{appText.retry}</button>
    </p>
  {/if}
{/await}
