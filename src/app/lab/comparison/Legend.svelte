<script lang="ts" module>
  import { comparisonText } from '#app/i18n/lab/comparison'

  export type LegendKey = keyof typeof comparisonText.legend
</script>

<script lang="ts">
  /** Explains the marks of a chart of runs. `keys` lists the marks that the chart contains. */
  let { keys, note = '' }: { keys: readonly LegendKey[]; note?: string } = $props()
</script>

<ul class="muted" aria-label={comparisonText.legendLabel}>
  {#each keys as key (key)}
    <li><i class={key}></i>{comparisonText.legend[key]}</li>
  {/each}
  {#if note !== ''}<li>{note}</li>{/if}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-1) var(--gap-4);
    font-size: 0.75rem;
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  i {
    flex: none;
    width: 18px;
    height: 14px;
    border-radius: 4px;
  }
  .block {
    border: 3px double var(--good);
    background: var(--card);
  }
  .fork {
    border: 3px double var(--bad);
    background: var(--bad-soft);
  }
  .wait {
    border: 1.5px dashed var(--warn);
    background: var(--warn-soft);
  }
  .halt,
  .stalled {
    border: 1.5px dashed var(--bad);
    background: var(--bad-soft);
  }
  .fault,
  .silent {
    border-left: 2px solid var(--warn);
    border-radius: 0;
    background: var(--warn-soft);
  }
  .message,
  .lost {
    height: 1.5px;
    background: var(--edge);
    rotate: -30deg;
  }
  .lost {
    background: var(--bad);
  }
  .bar,
  .slowBar,
  .forkedBar,
  .openBar {
    width: 4px;
    border-radius: 1px;
    background: var(--good);
  }
  .slowBar {
    background: var(--warn);
  }
  .forkedBar {
    background: var(--bad);
  }
  .openBar {
    border: 1px solid var(--edge);
    background: none;
  }
</style>
