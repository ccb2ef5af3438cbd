<script lang="ts">
  import Bar from '../../ui/Bar.svelte'

  /** Shows how much of a limited resource is used, as a bar and as text. */
  let { name, permille, value }: { name: string; permille: number; value: string } = $props()
  const used = $derived(Math.max(0, Math.min(1000, permille)))
</script>

<div class="meter">
  <span class="small muted">{name}</span>
  <Bar
    share={used / 1000}
    tone={used > 750 ? 'bad' : 'accent'}
    role="meter"
    aria-label={name}
    aria-valuemin={0}
    aria-valuemax={1000}
    aria-valuenow={used}
    aria-valuetext={value}
  />
  <span class="small value">{value}</span>
</div>

<style>
  .meter {
    display: grid;
    grid-template-columns: 4.5rem minmax(3rem, 1fr) minmax(4.5rem, auto);
    align-items: center;
    gap: var(--gap-3);
  }
  .value {
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
</style>
