<script lang="ts">
  import encodeQR from 'qr'

  /**
   * Renders an address as a QR code. `plain` lowers the error correction, which gives fewer and
   * larger squares that scan from further away.
   *
   * Cameras expect black on white. The code is a bitmap, because dark-mode extensions and high
   * contrast recolour shapes, and printing drops backgrounds.
   */
  let { text, label, plain = false }: { text: string; label: string; plain?: boolean } = $props()
  /** Several pixels per square keep the edges sharp in PDF viewers, which smooth images. */
  const PIXELS_PER_MODULE = 4
  const src = $derived(
    encodeQR(text, 'data-url', { border: 2, scale: PIXELS_PER_MODULE, ...(plain && { ecc: 'low' as const }) })
  )
</script>

<img {src} alt={label} />

<style>
  img {
    display: block;
    width: 100%;
    aspect-ratio: 1;
    image-rendering: pixelated;
    /* Opts out of Chromium's automatic dark mode, which inverts images that have few colours. */
    color-scheme: only light;
  }
  /* Cancels the system's inversion of the whole screen. */
  @media (inverted-colors: inverted) {
    img {
      filter: invert(1);
    }
  }
</style>
