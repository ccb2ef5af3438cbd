<script lang="ts">
  import { drawPicture } from '#agent/script/scriptMeme'
  import { MAP_SIZE, type Square } from '#agent/script/tasteMap'
  import MemeImage from '../../memes/MemeImage.svelte'

  /** Fills an empty map with the meme of each region, to show what its tastes mean. */
  const REGIONS = 4
  const middleOf = (region: number): number => ((region + 0.5) * MAP_SIZE) / REGIONS
  const SQUARES = Array.from({ length: REGIONS * REGIONS }, (_, index): Square => [
    middleOf(index % REGIONS),
    middleOf(Math.floor(index / REGIONS))
  ])
</script>

<div aria-hidden="true" style:--regions={REGIONS}>
  {#each SQUARES as square (square)}
    <MemeImage id="taste/{square}" content={{ format: 'picture', picture: drawPicture({ square, text: '' }) }} />
  {/each}
</div>

<style>
  div {
    position: absolute;
    inset: 4%;
    display: grid;
    grid-template-columns: repeat(var(--regions), minmax(0, 1fr));
    gap: 5%;
  }
</style>
