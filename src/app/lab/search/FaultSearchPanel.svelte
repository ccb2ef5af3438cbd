<script lang="ts">
  import { scriptWithCastNames } from '#shared/lab/labLink'
  import { labText } from '#app/i18n/lab/lab'
  import type { BackgroundSearch } from './backgroundSearch.svelte.ts'
  import type { Lab } from '../labState.svelte.ts'

  /**
   * Controls the background search for a run that forks or stalls. If `isOpen` is true, the user
   * can start a search here. Otherwise the panel appears only while a search is running or has a
   * result.
   */
  let { lab, search, isOpen }: { lab: Lab; search: BackgroundSearch; isOpen: boolean } = $props()

  const { search: text } = labText
  const id = $props.id()
  const nodes = $derived(lab.trace?.nodes ?? 0)
  const maxByzantine = $derived(Math.max(0, Math.min(7, nodes - 2)))
  let byzantineCount = $state(1)
  const statusText = $derived.by(() => {
    if (search.failure !== null) return labText.failed(search.failure)
    if (search.found !== null) return text.found(search.found.what, search.found.script.acts.length)
    if (search.isRunning && search.tried === 0) return text.begun
    return search.tried === 0 ? '' : text.tried(search.tried)
  })
  const start = () =>
    search.start(scriptWithCastNames({ script: lab.script, cast: lab.cast }), Math.min(byzantineCount, maxByzantine))

  async function show() {
    const { script, at } = search.found!
    search.found = null
    await lab.change(script, at)
  }
</script>

{#if isOpen || search.isRunning || search.found !== null}
  <div class="flow">
    {#if isOpen && !search.isRunning}
      <label for="{id}-cheats">{text.byzantineCount}</label>
      <select id="{id}-cheats" bind:value={byzantineCount}>
        {#each Array.from({ length: maxByzantine + 1 }, (_, i) => i) as count (count)}
          <option value={count}>
            {count}
          </option>
        {/each}
      </select>
      <button class="button" type="button" onclick={start}>{text.start}</button>
    {/if}
    {#if search.isRunning}<button class="button" type="button" onclick={() => search.stop()}>{text.stop}</button>{/if}
    <span class="small" role="status">{statusText}</span>
    {#if search.found !== null}<button class="button primary" type="button" onclick={show}>{text.show}</button>{/if}
  </div>
{/if}

<style>
  select {
    width: auto;
  }
</style>
