<script lang="ts">
  import { figureText } from '../../../../i18n/course/results'
  import Avatar from '../../../../ui/avatars/Avatar.svelte'
  import Table from '../../../../ui/Table.svelte'
  import type { PaymentRow } from './figure'

  /** Shows which of two conflicting payments each node received first, and which it finalised. */
  let { rows }: { rows: readonly PaymentRow[] } = $props()

  const text = figureText.payments
</script>

<figure class="stack">
  <Table label={text.label} columns={text.columns}>
    {#each rows as { name, first, final }, node (name)}
      <tr>
        <th scope="row"><span><Avatar publicKey={String(node)} size="22px" />{name}</span></th>
        <td>
          {#if first === null}<span class="muted">{text.offline}</span>
          {:else}<b class={first.payee}>{text.owners[first.payee]}</b>
            <span class="detail muted small">{text.after(first.afterMs)}</span>{/if}
        </td>
        <td
          >{#if final !== null}<b class={final}>{text.owners[final]}</b>{/if}</td
        >
      </tr>
    {/each}
  </Table>
</figure>

<style>
  figure {
    max-width: 34rem;
  }
  th span {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    color: var(--text);
    font-size: var(--step-0);
  }
  th,
  td {
    padding-inline-end: 0;
  }
  b {
    display: inline-block;
    min-width: 4rem;
    border-radius: 999px;
    text-align: center;
  }
  .detail {
    white-space: nowrap;
  }
  .bob {
    background: var(--accent-soft);
    color: var(--accent);
  }
  .carol {
    background: var(--warn-soft);
    color: var(--warn);
  }
</style>
