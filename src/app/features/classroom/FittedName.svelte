<script lang="ts">
  /**
   * A name that fits the width of its container. A long name gets smaller type, and a very long one
   * a second line, so that the height stays the same.
   */
  let { name }: { name: string } = $props()
  /** The width of an average bold Latin letter. Most other scripts need a full em. */
  const LETTER_EM = 0.6
  const widthEm = $derived([...name].reduce((sum, letter) => sum + (/[\u0020-\u052f]/.test(letter) ? LETTER_EM : 1), 0))
</script>

<span class="box"><span class="name" translate="no" style:--width={widthEm}>{name}</span></span>

<style>
  .box {
    container-type: inline-size;
    display: grid;
    align-content: center;
    width: 100%;
    height: 1.25em;
  }
  .name {
    font-size: clamp(0.6em, 100cqi / var(--width), 1em);
    font-weight: 700;
    line-height: 1;
    overflow-wrap: anywhere;
  }
</style>
