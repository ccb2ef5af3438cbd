<script lang="ts">
  import type { Snippet } from 'svelte'
  import HorizontalScroll from './HorizontalScroll.svelte'

  /** A table with a simple header row. `children` renders the body rows. */
  let { label, columns, children }: { label: string; columns: readonly string[]; children: Snippet } = $props()
</script>

<HorizontalScroll {label}>
  <table>
    <thead>
      <tr>
        {#each columns as column (column)}<th scope="col">{column}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {@render children()}
    </tbody>
  </table>
</HorizontalScroll>
