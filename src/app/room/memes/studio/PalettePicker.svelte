<script lang="ts">
  import { PALETTE } from '../art/shapes.ts'
  import { contrastingColour } from '../memePainter.ts'
  import { colourOf } from '../art/shapes.ts'

  /** Shows the sixteen palette colours as labelled radio buttons. */
  let { label, value, onpick }: { label: string; value: number; onpick: (colour: number) => void } = $props()
  const name = $props.id()
</script>

<fieldset>
  <legend>{label}</legend>
  {#each PALETTE as [colour, hex], i (colour)}
    <label style:background={hex} style:color={colourOf(contrastingColour(i))} title={colour}>
      <input
        class="visually-hidden"
        type="radio"
        {name}
        checked={value === i}
        onchange={() => onpick(i)}
        aria-label={colour}
      />
      {#if value === i}<span aria-hidden="true">✓</span>{/if}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    display: grid;
    grid-template-columns: repeat(8, minmax(0, 1fr));
    gap: 4px;
    width: 100%;
  }
  legend {
    padding: 0 0 var(--gap-1);
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 600;
  }
  label {
    display: grid;
    place-items: center;
    min-height: var(--target);
    border: 1px solid var(--edge);
    border-radius: var(--radius-small);
    font-weight: 800;
  }
  label:has(:checked) {
    outline: 2px solid var(--text);
    outline-offset: 1px;
  }
</style>
