<script lang="ts">
  import type { Range } from '#shared/lab/longestChainAttacks'

  /** A labelled slider that shows its value. */
  let {
    label,
    hint,
    range,
    format = String,
    value,
    onchange
  }: {
    label: string
    hint: string
    range: Range
    format?: (value: number) => string
    value: number
    onchange: (value: number) => void
  } = $props()
  const id = $props.id()
</script>

<div>
  <p><label for={id}>{label}</label> <b>{format(value)}</b></p>
  <input
    {id}
    type="range"
    min={range.min}
    max={range.max}
    step={range.step ?? 1}
    {value}
    aria-valuetext={format(value)}
    aria-describedby="{id}-hint"
    oninput={event => onchange(Number(event.currentTarget.value))}
  />
  <p id="{id}-hint" class="muted small">{hint}</p>
</div>

<style>
  p:first-child {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--gap-3);
    font-weight: 600;
  }
  b {
    font-size: var(--step-1);
    font-variant-numeric: tabular-nums;
  }
</style>
