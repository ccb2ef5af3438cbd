<script lang="ts">
  import { graphemes } from '#core/text/graphemes'

  /**
   * A name that fits the width of its container. A long name gets smaller type, then a second line
   * and finally an ellipsis, so that the height stays the same.
   */
  let { name }: { name: string } = $props()
  /** The width of an average bold letter of an alphabet. A syllable or an emoji needs a full em. */
  const LETTER_EM = 0.6
  const widthEm = $derived(
    graphemes(name).reduce((sum, letter) => sum + (/^[\u0020-\u06ff]/.test(letter) ? LETTER_EM : 1.1), 0)
  )
</script>

<span class="box"><span class="name" translate="no" dir="auto" title={name} style:--width={widthEm}>{name}</span></span>

<style>
  .box {
    container-type: inline-size;
    display: grid;
    /* Two lines are a little higher than the box, and must not be cut to its height. */
    grid-template: max-content / minmax(0, max-content);
    place-content: center var(--name-alignment, center);
    width: 100%;
    height: 1.25em;
  }
  .name {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    font-size: clamp(0.55em, 100cqi / var(--width), 1em);
    font-weight: 700;
    /* Leaves room for the vowel signs that Thai or Burmese put above and below a letter. */
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
</style>
