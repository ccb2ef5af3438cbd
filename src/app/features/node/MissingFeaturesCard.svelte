<script lang="ts">
  import { nodeText } from '../../i18n/node'
  import { useApp } from '../../shell/appContext'

  /** Lists the features that this browser or origin lacks, each with its effect and a remedy. */
  const { session } = useApp()
  const missing = $derived(session.node.info?.missing ?? [])
</script>

<section class="card" aria-label={nodeText.sections.missing}>
  <h2>{nodeText.sections.missing}</h2>
  <ul>
    {#each missing as item (item.what)}
      <li>
        <strong>{item.what}</strong>
        <p>{item.effect}</p>
        <p class="muted">→ {item.remedy}</p>
      </li>
    {:else}
      <li class="muted">{nodeText.nothingMissing}</li>
    {/each}
  </ul>
</section>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 22rem), 1fr));
    gap: var(--gap-4);
  }
  li:not(.muted) {
    padding-inline-start: var(--gap-3);
    border-inline-start: 4px solid var(--warn);
  }
</style>
