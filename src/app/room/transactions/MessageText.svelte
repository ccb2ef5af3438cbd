<script lang="ts">
  import { printable } from '#core/text/printable'
  import { transactionText } from '../../i18n/chain/transactions.ts'

  /** Shows a channel's message in full. Anyone can post any text, so it is set apart from the page's own. */
  let { text }: { text: string } = $props()
</script>

{#if text === ''}
  <p class="muted small">{transactionText.emptyMessage}</p>
{:else}
  <blockquote dir="auto" translate="no">{printable(text)}</blockquote>
{/if}

<style>
  blockquote {
    margin: var(--gap-1) 0;
    padding: var(--gap-1) var(--gap-3);
    /* Stacked combining marks would otherwise cover the lines above and below. */
    overflow: hidden;
    border-left: 3px solid var(--line);
    font-family: var(--mono);
    font-size: var(--step-small);
    overflow-wrap: anywhere;
    white-space: break-spaces;
  }
</style>
