<script lang="ts">
  import type { WebAssemblyProblem } from '#shared/workers/webAssembly'
  import { webAssemblyText as text } from '../i18n/shell/webAssembly.ts'

  /** Replaces every screen that needs a node or the simulator while WebAssembly is unavailable. */
  let { problem }: { problem: WebAssemblyProblem } = $props()
  const { heading, lead, remedies } = $derived(text[problem])
</script>

<section class="stack far">
  <h1 tabindex="-1">{heading}</h1>
  <p>{lead}</p>
  <ul class="card stack wide">
    {#each remedies as [where, remedy] (where)}
      <li>
        <strong>{where}</strong>
        <p>{remedy}</p>
      </li>
    {/each}
  </ul>
  <p class="muted">{text.dataUnchanged}</p>
  <div class="actions">
    <button class="button primary" type="button" onclick={() => location.reload()}>{text.reload}</button>
    <a class="button" href="#/learn">{text.learn}</a>
  </div>
</section>

<style>
  section {
    max-width: 42rem;
  }
</style>
