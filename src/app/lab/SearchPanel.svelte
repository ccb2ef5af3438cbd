<script lang="ts">
  import { played } from '../../bridge/labLink'
  import { labText } from '../i18n/lab'
  import type { Hunt } from './hunt.svelte'
  import type { Lab } from './labState.svelte'

  /**
   * Controls the background search for a run that forks or stalls. If `isOpen` is true, the user
   * can start a search here. Otherwise the panel appears only while a search is running or has a
   * result.
   */
  let { lab, hunt, isOpen }: { lab: Lab; hunt: Hunt; isOpen: boolean } = $props()

  const { search: text } = labText
  const id = $props.id()
  const nodes = $derived(lab.trace?.nodes ?? 0)
  const most = $derived(Math.max(0, Math.min(7, nodes - 2)))
  let cheats = $state(1)
  const told = $derived.by(() => {
    if (hunt.failure !== null) return labText.failed(hunt.failure)
    if (hunt.found !== null) return text.found(hunt.found.what, hunt.found.script.acts.length)
    if (hunt.isOn && hunt.tried === 0) return text.begun
    return hunt.tried === 0 ? '' : text.tried(hunt.tried)
  })
  const begin = () => hunt.begin(played({ script: lab.script, ...(lab.cast === null ? {} : { cast: lab.cast }) }), Math.min(cheats, most))

  async function show() {
    const { script, at } = hunt.found!
    hunt.found = null
    await lab.open(script, at)
  }
</script>

{#if isOpen || hunt.isOn || hunt.found !== null}
  <div class="flow">
    {#if isOpen && !hunt.isOn}
      <label for="{id}-cheats">{text.cheats}</label>
      <select id="{id}-cheats" bind:value={cheats}>
        {#each Array.from({ length: most + 1 }, (_, i) => i) as count (count)}<option value={count}>{count}</option>{/each}
      </select>
      <button class="button" type="button" onclick={begin}>{text.look}</button>
    {/if}
    {#if hunt.isOn}<button class="button" type="button" onclick={() => hunt.stop()}>{text.stop}</button>{/if}
    <span class="small" role="status">{told}</span>
    {#if hunt.found !== null}<button class="button primary" type="button" onclick={show}>{text.show}</button>{/if}
  </div>
{/if}

<style>
  select {
    width: auto;
  }
</style>
