<script lang="ts">
  import type { Snippet } from 'svelte'

  /** Scrolls content that may be wider than the page, usually a table. */
  let { label, children }: { label: string; children: Snippet } = $props()
</script>

<!-- A scrollable region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll-x" role="group" aria-label={label} tabindex="0">{@render children()}</div>
