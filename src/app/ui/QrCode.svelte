<script lang="ts">
  import encodeQR from 'qr'

  /**
   * Renders an address as a QR code. `plain` lowers the error correction, which gives fewer and
   * larger squares that scan from further away.
   */
  let { text, label, plain = false }: { text: string; label: string; plain?: boolean } = $props()
  const modules = $derived(encodeQR(text, 'raw', { border: 2, ...(plain && { ecc: 'low' as const }) }))
  const path = $derived(modules.flatMap((row, y) => row.map((on, x) => (on ? `M${x} ${y}h1v1h-1z` : ''))).join(''))
</script>

<svg viewBox="0 0 {modules.length} {modules.length}" role="img" aria-label={label} shape-rendering="crispEdges"
  ><path d={path} /></svg
>

<style>
  /* Cameras expect black on white, whatever the theme, forced dark mode or high contrast. */
  svg {
    display: block;
    width: 100%;
    background: #fff;
    fill: #000;
    color-scheme: only light;
    forced-color-adjust: none;
  }
</style>
