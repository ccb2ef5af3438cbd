<script lang="ts">
  import { memeText } from '#app/i18n/social/memes'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { openPicture, type PictureError } from './pictureFile'
  import type { StudioState } from './studioState.svelte'

  /**
   * Lets the user choose a picture file as the meme's background. The picture never leaves the
   * device.
   */
  let { studio }: { studio: StudioState } = $props()
  const text = memeText.picture
  let error = $state<PictureError | null>(null)
  let busy = $state(false)

  async function open(event: Event & { currentTarget: HTMLInputElement }) {
    const [file] = pickedFiles(event.currentTarget)
    if (!file) return
    error = null
    busy = true
    const opened = await openPicture(file)
    busy = false
    if (typeof opened === 'string') error = opened
    else studio.backdrop = opened
  }
</script>

<div class="own stack wide">
  <p class="muted small">{text.lead}</p>
  <label class="button">
    {text.choose}
    <input class="visually-hidden" type="file" accept="image/*" onchange={open} disabled={busy} />
  </label>
  <p class={['muted', !busy && 'visually-hidden']} role="status">{busy ? text.opening : ''}</p>
  {#if studio.backdrop}
    <p>{text.facts(studio.backdrop.bitmap.width, studio.backdrop.bitmap.height, studio.backdrop.bytes)}</p>
    <button class="button" type="button" onclick={() => (studio.backdrop = null)}>{text.drop}</button>
  {/if}
  {#if error}<p role="alert" class="error">{text.rejected[error]}</p>{/if}
</div>

<style>
  .own {
    justify-items: start;
  }
</style>
