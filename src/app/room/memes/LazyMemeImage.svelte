<script lang="ts">
  import type { MemeContentView } from '#shared/social/memes'
  import { activityText } from '../../i18n/room/live.ts'
  import { whenLoaded } from '../../session/lazyLoading.ts'

  /** Loads the artwork with the first meme, so that it is not part of a student's first download. */
  let { id, content, caption }: { id: string; content: MemeContentView; caption: string } = $props()
</script>

{#await whenLoaded(import('./MemeImage.svelte'))}
  <div role="img" aria-label={caption || activityText.loadingMeme}></div>
{:then { default: MemeImage }}
  <MemeImage {id} {content} {caption} />
{/await}

<style>
  div {
    aspect-ratio: 1;
    border-radius: var(--radius-small);
    background: var(--raised);
  }
</style>
