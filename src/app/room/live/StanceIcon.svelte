<script lang="ts" module>
  /** Filled SVG paths on a 16 × 16 grid. */
  const PATHS = {
    liked: 'M8 13.5S2.5 10.2 2.5 6.3A3 3 0 0 1 8 4.7a3 3 0 0 1 5.5 1.6c0 3.9-5.5 7.2-5.5 7.2Z',
    held: 'M4.5 3.5H7v9H4.5ZM9 3.5h2.5v9H9Z'
  }
</script>

<script lang="ts">
  /** Marks a validator as liking a block or as holding back its vote. The text beside it says the same. */
  let { liked }: { liked: boolean } = $props()
</script>

<svg class={{ liked }} viewBox="0 0 16 16" aria-hidden="true">
  <circle cx="8" cy="8" r="8" />
  <path d={liked ? PATHS.liked : PATHS.held} transform="translate(1.6 1.6) scale(.8)" />
</svg>

<style>
  svg {
    display: block;
    width: 1.25rem;
    height: 1.25rem;
    fill: var(--warn);
  }
  .liked {
    fill: var(--good);
  }
  path {
    fill: var(--ground);
  }
</style>
