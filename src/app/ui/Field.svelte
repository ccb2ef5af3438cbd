<script lang="ts">
  import type { Snippet } from 'svelte'
  import CopyButton from './CopyButton.svelte'

  /**
   * A name and its value in a description list. Set `copy` to add a copy button for a long value.
   */
  let {
    name,
    value = null,
    copy = false,
    children
  }: { name: string; value?: string | null; copy?: boolean; children?: Snippet } = $props()
</script>

<div class="field">
  <dt>{name}</dt>
  <dd>
    {#if children}{@render children()}{:else if copy}<code>{value}</code>{:else}<span>{value}</span>{/if}
    {#if copy && value !== null}<CopyButton text={value} what={name} />{/if}
  </dd>
</div>

<style>
  .field {
    display: grid;
    grid-template-columns: 11rem minmax(0, 1fr);
    align-items: center;
    gap: 0 var(--gap-4);
    padding-block: var(--gap-1);
    border-bottom: 1px solid var(--line);
  }
  .field:last-child {
    border: 0;
  }
  dt {
    color: var(--muted);
  }
  dd {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2);
    min-height: calc(var(--target) - 2 * var(--gap-1));
    min-width: 0;
    overflow-wrap: anywhere;
  }
  @media (max-width: 719px) {
    .field {
      grid-template-columns: minmax(0, 1fr);
    }
    dt {
      font-size: var(--step-small);
    }
    dd {
      min-height: 1.75rem;
    }
  }
</style>
