<script lang="ts">
  import type { Limitation } from '#shared/views/diagnostics'

  /** Lists problems of the browser or its storage, each with its effect and a remedy. */
  let { title, warnings }: { title: string; warnings: readonly Limitation[] } = $props()
</script>

{#if warnings.length > 0}
  <section class="card wide" aria-label={title}>
    <h2>{title}</h2>
    <ul>
      {#each warnings as warning, i (i)}
        <li>
          <strong>{warning.what}</strong>
          <p>{warning.effect}</p>
          <p class="muted">→ {warning.remedy}</p>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    gap: var(--gap-4);
  }
  li {
    padding-inline-start: var(--gap-3);
    border-inline-start: 4px solid var(--warn);
  }
</style>
