<script lang="ts">
  import { memeText } from '#app/i18n/social/memes'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import type { PhotoImport } from './photoImport.svelte.ts'
  import type { StudioState } from './studioState.svelte.ts'

  /**
   * Lets the user choose a picture file as the meme's background. The picture never leaves the
   * device.
   */
  let { studio, photo }: { studio: StudioState; photo: PhotoImport } = $props()
  const text = memeText.picture

  function open(event: Event & { currentTarget: HTMLInputElement }) {
    const [file] = pickedFiles(event.currentTarget)
    if (file) void photo.open(file)
  }
</script>

<div class="own stack wide">
  <p class="muted small">{text.lead}</p>
  <label class="button">
    {text.choose}
    <input class="visually-hidden" type="file" accept="image/*" onchange={open} disabled={photo.isBusy} />
  </label>
  <p class={['muted', !photo.isBusy && 'visually-hidden']} role="status">{photo.isBusy ? text.opening : ''}</p>
  {#if studio.backdrop}
    <p>{text.facts(studio.backdrop.bitmap.width, studio.backdrop.bitmap.height, studio.backdrop.bytes)}</p>
    <button class="button" type="button" onclick={() => (studio.backdrop = null)}>{text.drop}</button>
  {/if}
  {#if photo.error}<p role="alert" class="error">{text.rejected[photo.error]}</p>{/if}
</div>

<style>
  .own {
    justify-items: start;
  }
</style>
