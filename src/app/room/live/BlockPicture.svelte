<script lang="ts">
  import LazyMemeImage from '../memes/LazyMemeImage.svelte'
  import { blockMemes } from './blockMemes.svelte.ts'

  /** Shows the meme that a block carries, on top of its proposer's avatar. */
  let { height }: { height: number } = $props()
  const meme = $derived(blockMemes.byHeight.get(height))
</script>

{#if meme?.content}
  <span><LazyMemeImage id={meme.id} content={meme.content} caption={meme.caption} /></span>
{/if}

<style>
  span {
    position: absolute;
    inset: 0;
    display: grid;
    align-items: center;
  }
</style>
