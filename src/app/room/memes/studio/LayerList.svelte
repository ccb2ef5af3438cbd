<script lang="ts">
  import { memeText } from '#app/i18n/social/memes'
  import { useApp } from '#app/session/appContext'
  import { layerName } from '../describeMeme.ts'
  import { colourOf } from '../art/shapes.ts'
  import { contrastingColour } from '../memePainter.ts'
  import { stickerOf } from '../art/stickers.ts'
  import type { StudioState } from './studioState.svelte.ts'
  import ArtPreview from './ArtPreview.svelte'

  /**
   * Lists the picture's layers for keyboard and screen reader users. Keys can move, resize, rotate,
   * reorder and remove each layer.
   */
  let { studio }: { studio: StudioState } = $props()
  const { announcer } = useApp()
  const text = memeText.studio
  const rows = $derived(studio.picture.layers.map((layer, index) => ({ layer, index })).reverse())
  const hintId = $props.id()

  /**
   * How far one key press moves or resizes a layer, in canvas units. Holding Shift multiplies the
   * distance by `SHIFT_MULTIPLIER`.
   */
  const NUDGE_UNITS = 10
  const SHIFT_MULTIPLIER = 10

  function onkey(event: KeyboardEvent, index: number) {
    const distance = (event.shiftKey ? SHIFT_MULTIPLIER : 1) * NUDGE_UNITS
    const moves: Record<string, () => void> = {
      ArrowLeft: () => studio.nudge(index, { x: -distance }),
      ArrowRight: () => studio.nudge(index, { x: distance }),
      ArrowUp: () => (event.altKey ? studio.reorder(index, 1) : studio.nudge(index, { y: -distance })),
      ArrowDown: () => (event.altKey ? studio.reorder(index, -1) : studio.nudge(index, { y: distance })),
      '+': () => studio.nudge(index, { size: distance }),
      '=': () => studio.nudge(index, { size: distance }),
      '-': () => studio.nudge(index, { size: -distance }),
      '[': () => studio.nudge(index, { turn: -5 }),
      ']': () => studio.nudge(index, { turn: 5 }),
      Delete: () => remove(index),
      Backspace: () => remove(index)
    }
    const move = moves[event.key]
    if (!move || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    studio.selected = index
    move()
  }

  function remove(index: number) {
    const layer = studio.picture.layers[index]
    if (!layer) return
    announcer.announceNow(text.removed(layerName(layer)))
    studio.remove(index)
  }
</script>

<section class="stack" aria-labelledby="{hintId}-title">
  <h2 id="{hintId}-title">{text.layers}</h2>
  {#if rows.length > 0}
    <p id={hintId} class="keys muted small">{text.layersHint}</p>
    <ul>
      {#each rows as { layer, index } (index)}
        <li class={{ selected: studio.selected === index }}>
          <button
            class="name"
            type="button"
            aria-pressed={studio.selected === index}
            aria-describedby={hintId}
            onclick={() => (studio.selected = studio.selected === index ? -1 : index)}
            onkeydown={event => onkey(event, index)}
          >
            <span class="icon" aria-hidden="true">
              {#if layer.kind === 'sticker'}
                {const sticker = $derived(stickerOf(layer.sticker))}
                {#if sticker}
                  <ArtPreview shapes={sticker.shapes} units={100} tint={layer.colour} />
                {/if}
              {:else}
                <span
                  class="dot"
                  style:background={colourOf(layer.colour)}
                  style:color={colourOf(contrastingColour(layer.colour))}
                >
                  {layer.kind === 'text' ? 'T' : '〰'}
                </span>
              {/if}
            </span>
            <span class="truncate">{layerName(layer)}</span>
          </button>
          <button
            class="button plain icon"
            type="button"
            onclick={() => studio.reorder(index, 1)}
            disabled={index === rows.length - 1}
            title={text.raise}
          >
            <span aria-hidden="true">↑</span><span class="visually-hidden">{text.raise}: {layerName(layer)}</span>
          </button>
          <button
            class="button plain icon"
            type="button"
            onclick={() => studio.reorder(index, -1)}
            disabled={index === 0}
            title={text.lower}
          >
            <span aria-hidden="true">↓</span><span class="visually-hidden">{text.lower}: {layerName(layer)}</span>
          </button>
          <button class="button plain icon" type="button" onclick={() => remove(index)} title={text.remove}>
            <span aria-hidden="true">✕</span><span class="visually-hidden">{text.remove}: {layerName(layer)}</span>
          </button>
        </li>
      {/each}
    </ul>
  {:else}
    <p class="muted">{text.noLayers}</p>
  {/if}
</section>

<style>
  @media (hover: none), (pointer: coarse) {
    .keys {
      display: none;
    }
  }
  ul {
    display: grid;
    gap: 2px;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto auto;
    align-items: center;
    border-radius: var(--radius-small);
  }
  .selected {
    background: var(--accent-soft);
  }
  .name {
    display: grid;
    grid-template-columns: 28px minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-2);
    min-height: var(--target);
    padding: 0 var(--gap-2);
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
  }
  .icon:disabled {
    border-color: transparent;
    opacity: 0.4;
  }
  .dot {
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    margin-inline: 3px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    font-size: 13px;
    font-weight: 800;
  }
</style>
