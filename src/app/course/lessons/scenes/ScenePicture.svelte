<script lang="ts">
  import { sceneText as text } from '#app/i18n/course/screen'
  import Drawing from '#app/ui/drawing/Drawing.svelte'
  import { HEIGHT, WIDTH, wordsOf } from '#app/ui/drawing/marks'
  import { heightOf } from './paintScene.ts'
  import RingPicture from './RingPicture.svelte'
  import type { Flight, Move, Picture } from './story.ts'

  interface Props {
    picture: Picture
    /** The messages in a ring, and the time of the run. */
    flights?: readonly Flight[]
    time?: number
    /** The height of the story's tallest picture, so that nothing moves from step to step. */
    height?: number
    moves?: readonly Move[]
    onmove?: (move: Move) => void
  }
  /** One picture of a scene, with a button over each part that the learner can play with. */
  let { picture, flights = [], time = 0, height = heightOf(picture), moves = [], onmove }: Props = $props()

  const description = $derived(
    [...('creatures' in picture ? [text.describe(picture)] : []), ...wordsOf(picture.marks)].join(', ')
  )
  const percent = (part: number, whole: number) => `${(100 * part) / whole}%`
</script>

<div class="frame" style:--ratio={WIDTH / height}>
  <div class="picture">
    <div role="img" aria-label={description}>
      {#if 'creatures' in picture}
        <RingPicture frame={picture} {flights} {time} />
      {:else}
        <Drawing marks={picture.marks} />
      {/if}
    </div>
    {#each moves as move, i (i)}
      <button
        class="move"
        type="button"
        aria-label={move.label}
        style:left={percent(move.at[0], WIDTH)}
        style:top={percent(move.at[1], HEIGHT)}
        style:width={percent(move.size[0], WIDTH)}
        style:height={percent(move.size[1], HEIGHT)}
        onclick={() => onmove?.(move)}
      ></button>
    {/each}
  </div>
</div>

<style>
  .frame {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: center;
    width: min(100%, var(--picture-height, 100rem) * var(--ratio));
    margin-inline: auto;
    aspect-ratio: var(--ratio);
    overflow: hidden;
    border-radius: var(--radius-small);
    background: var(--ground);
  }
  .picture {
    position: relative;
  }
  .move {
    position: absolute;
    min-height: 0;
    padding: 0;
    border: 1.5px solid var(--accent);
    border-radius: var(--radius-small);
    background: none;
    cursor: pointer;
    touch-action: manipulation;
    translate: -50% -50%;
  }
  .move:hover {
    border-width: 3px;
  }
</style>
