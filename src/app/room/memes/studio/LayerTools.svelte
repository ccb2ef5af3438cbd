<script lang="ts">
  import type { MemeLayer } from '#shared/social/memes'
  import { memeText } from '#app/i18n/social/memes'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import { LAYER_SIZE_RANGES } from './pictureEdits.ts'
  import type { StudioState } from './studioState.svelte.ts'
  import PalettePicker from './PalettePicker.svelte'
  import { LAYER_TEXT_RULE } from '#core/memeFormat/memeText'
  import TextLimitNote from './TextLimitNote.svelte'

  /** Controls for the selected layer's text, style, size, rotation, position and colour. */
  let { studio, layer }: { studio: StudioState; layer: MemeLayer } = $props()
  const id = $props.id()
  const text = memeText.studio
  const STYLES = Object.entries(text.styles) as [keyof typeof text.styles, string][]
  const NUDGE_UNITS = 20
  const moves = [
    ['left', '←', { x: -NUDGE_UNITS }],
    ['up', '↑', { y: -NUDGE_UNITS }],
    ['down', '↓', { y: NUDGE_UNITS }],
    ['right', '→', { x: NUDGE_UNITS }]
  ] as const
  const bounds = $derived(LAYER_SIZE_RANGES[layer.kind])
  const change = (to: Parameters<StudioState['changeLayer']>[1], gesture: string) =>
    studio.changeLayer(studio.selected, to, `${gesture} ${studio.selected}`)
</script>

<div class="stack wide">
  {#if layer.kind === 'text'}
    <div>
      <label for="{id}-text">{text.text}</label>
      <textarea
        id="{id}-text"
        rows="2"
        dir="auto"
        maxlength={LAYER_TEXT_RULE.maxLength}
        value={layer.text}
        oninput={event => change({ text: event.currentTarget.value }, 'type')}
      ></textarea>
      <TextLimitNote text={layer.text} {...LAYER_TEXT_RULE} />
    </div>
    <SegmentedControl
      label={text.style}
      options={STYLES}
      bind:value={() => layer.style, style => change({ style }, `style ${style}`)}
    />
  {/if}
  <div class="sliders">
    <label for="{id}-size">{text.size} <span class="muted">{layer.size}</span></label>
    <input
      id="{id}-size"
      type="range"
      min={bounds[0]}
      max={bounds[1]}
      value={layer.size}
      oninput={event => change({ size: event.currentTarget.valueAsNumber }, 'size')}
    />
    {#if layer.kind !== 'stroke'}
      <label for="{id}-turn">{text.turn} <span class="muted">{layer.turn}°</span></label>
      <input
        id="{id}-turn"
        type="range"
        min="-180"
        max="180"
        value={layer.turn > 180 ? layer.turn - 360 : layer.turn}
        oninput={event => change({ turn: event.currentTarget.valueAsNumber }, 'turn')}
      />
    {/if}
  </div>
  <div class="moves" role="group" aria-label={text.move.label}>
    {#each moves as [name, arrow, by] (name)}
      <button class="button icon" type="button" data-stepper onclick={() => studio.nudge(studio.selected, by)}>
        <span aria-hidden="true">{arrow}</span><span class="visually-hidden">{text.move[name]}</span>
      </button>
    {/each}
  </div>
  <PalettePicker label={text.colour} value={layer.colour} onpick={colour => change({ colour }, 'colour')} />
</div>

<style>
  label {
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 600;
  }
  textarea {
    display: block;
    resize: vertical;
  }
  .sliders {
    display: grid;
    grid-template-columns: 6rem minmax(0, 1fr);
    align-items: center;
    gap: 0 var(--gap-3);
  }
  input[type='range'] {
    padding: 0;
    accent-color: var(--accent);
  }
  .moves {
    display: flex;
    gap: var(--gap-2);
  }
</style>
