<script lang="ts">
  import type { MemeContentView } from '#shared/social/memes'
  import { describeMeme } from './describeMeme.ts'
  import { thumbnailOf, type PictureUse } from './thumbnails.ts'
  import { isolate } from '#core/text/direction'

  /** Renders a meme as an image, with a text description for screen readers. */
  let {
    id,
    content,
    caption = '',
    use = 'card'
  }: { id: string; content: MemeContentView; caption?: string; use?: PictureUse } = $props()

  function show(canvas: HTMLCanvasElement) {
    let isMounted = true
    thumbnailOf(id, content, use)
      .then(bitmap => {
        if (!isMounted) return
        canvas.width = canvas.height = bitmap.width
        canvas.getContext('2d')!.drawImage(bitmap, 0, 0)
        canvas.dataset.painted = 'yes'
      })
      // If painting fails, the canvas stays blank and keeps its text description.
      .catch((cause: unknown) => {
        reportError(new Error(`Meme ${id} could not be painted. Reopen it to try again.`, { cause }))
      })
    return () => (isMounted = false)
  }
</script>

<div role="img" aria-label="{describeMeme(content)}{caption === '' ? '' : ` ${isolate(caption)}`}">
  <canvas {@attach show} width="1" height="1"></canvas>
</div>

<style>
  canvas {
    display: block;
    width: 100%;
    aspect-ratio: 1;
    border-radius: var(--radius-small);
    background: var(--raised);
  }
</style>
