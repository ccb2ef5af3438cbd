<script lang="ts">
  import { memeText } from '#app/i18n/social/memes'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import { STICKERS } from '../art/stickers.ts'
  import { TEMPLATES } from '../art/templates.ts'
  import { LAYERS_MAX, LAYER_SIZE_RANGES } from './pictureEdits.ts'
  import type { PhotoImport } from './photoImport.svelte.ts'
  import type { StudioState, Tool } from './studioState.svelte.ts'
  import ArtPreview from './ArtPreview.svelte'
  import LayerTools from './LayerTools.svelte'
  import LocalPicturePicker from './LocalPicturePicker.svelte'
  import PalettePicker from './PalettePicker.svelte'

  /**
   * The tools that add content to the canvas: a template, text, stickers, freehand strokes or the
   * user's own picture.
   */
  let { studio, photo }: { studio: StudioState; photo: PhotoImport } = $props()
  const id = $props.id()
  const text = memeText.studio
  const TOOLS = Object.entries(text.tool) as [Tool, string][]
  const tool = $derived(studio.tool)
</script>

<section class="stack wide" aria-label={text.tools}>
  <SegmentedControl label={text.tools} options={TOOLS} bind:value={() => tool, next => studio.chooseTool(next)} />
  {#if studio.layer && !studio.drawing}<LayerTools {studio} layer={studio.layer} />{/if}
  {#if studio.isFull && tool !== 'template' && tool !== 'picture'}<p role="status">{text.full(LAYERS_MAX)}</p>{/if}
  {#if tool === 'template'}
    <ul class="templates">
      {#each TEMPLATES as template (template.id)}
        <li>
          <button
            type="button"
            aria-pressed={studio.picture.template === template.id}
            onclick={() => studio.useTemplate(template.id)}
            aria-label="{template.name}: {template.scene}"
          >
            <ArtPreview shapes={template.shapes} units={1000} />
            <span>{template.name}</span>
          </button>
        </li>
      {/each}
      <li>
        <button type="button" aria-pressed={studio.picture.template === 0} onclick={() => studio.useTemplate(0)}>
          <span class="blank" aria-hidden="true"></span>
          <span>{text.noTemplate}</span>
        </button>
      </li>
    </ul>
    {#if studio.picture.template === 0}
      <PalettePicker label={text.ground} value={studio.picture.ground} onpick={ground => studio.setGround(ground)} />
    {/if}
  {:else if tool === 'text'}
    <button class="button" type="button" onclick={() => studio.addText()} disabled={studio.isFull}>
      {text.addText}
    </button>
  {:else if tool === 'sticker'}
    <ul class="stickers">
      {#each STICKERS as sticker (sticker.id)}
        <li>
          <button
            type="button"
            onclick={() => studio.addSticker(sticker.id)}
            disabled={studio.isFull}
            aria-label={sticker.name}
            title={sticker.name}
          >
            <ArtPreview shapes={sticker.shapes} units={100} tint={sticker.colour} />
          </button>
        </li>
      {/each}
    </ul>
  {:else if tool === 'draw'}
    <p class="muted small">{text.draw}</p>
    <button
      class="button"
      type="button"
      aria-pressed={studio.drawing}
      onclick={() => (studio.drawing = !studio.drawing)}
    >
      {studio.drawing ? text.stopDrawing : text.startDrawing}
    </button>
    <label for="{id}-width">{text.penWidth} <span class="muted">{studio.pen.size}</span></label>
    <input
      id="{id}-width"
      type="range"
      min={LAYER_SIZE_RANGES.stroke[0]}
      max={LAYER_SIZE_RANGES.stroke[1]}
      value={studio.pen.size}
      oninput={event => (studio.pen = { ...studio.pen, size: event.currentTarget.valueAsNumber })}
    />
    <PalettePicker
      label={text.colour}
      value={studio.pen.colour}
      onpick={colour => (studio.pen = { ...studio.pen, colour })}
    />
  {:else}
    <LocalPicturePicker {studio} {photo} />
  {/if}
</section>

<style>
  section {
    justify-items: start;
  }
  section > input,
  section > :global(.stack),
  ul {
    width: 100%;
  }
  .templates {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(6.2rem, 1fr));
    gap: var(--gap-2);
  }
  .stickers {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(3.6rem, 1fr));
    gap: var(--gap-2);
  }
  li button {
    display: grid;
    gap: 2px;
    width: 100%;
    min-height: var(--target);
    padding: 4px;
    border: 2px solid transparent;
    border-radius: var(--radius-small);
    background: var(--ground);
    font-size: var(--step-small);
  }
  li button:hover {
    border-color: var(--edge);
  }
  li button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .templates button :global(svg),
  .blank {
    border-radius: 6px;
  }
  .stickers button {
    padding: 6px;
    /* Both dark and light stickers are visible on this background. */
    background: light-dark(#dfe0ea, #4a5070);
  }
  .blank {
    aspect-ratio: 1;
    border: 2px dashed var(--edge);
  }
  @media (max-width: 719px) {
    .templates {
      display: flex;
      overflow-x: auto;
      scrollbar-width: thin;
      padding-bottom: var(--gap-1);
    }
    .templates li {
      flex: 0 0 6.6rem;
    }
  }
</style>
