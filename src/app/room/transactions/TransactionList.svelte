<script lang="ts">
  import type { OwnTransaction } from '#shared/chain/lookups'
  import { transactionText } from '../../i18n/chain/transactions.ts'
  import { useApp } from '../../session/appContext.ts'
  import { dateAndTime } from '../../i18n/format.ts'
  import MessageText from './MessageText.svelte'
  import TransactionFate from './TransactionFate.svelte'
  import { transactionLine } from './transactionLine.ts'

  /** Lists this node's recent transactions, newest first, with the agent's apart from the user's. */
  const { session } = useApp()
  const text = transactionText.list
  /** The number of rows that fit on a phone's screen. Older ones are shown on request, or while pending. */
  const FIRST_ROWS = 6

  let showsAll = $state(false)
  const byUser = $derived(session.node.transactions.filter(({ byAgent }) => !byAgent))
  const byAgent = $derived(session.node.transactions.filter(({ byAgent }) => byAgent))
  const firstRows = $derived(byUser.filter(({ status }, i) => i < FIRST_ROWS || status === 'pending'))

  $effect(() => session.tab.social.subscribe())
</script>

{#snippet rows(transactions: OwnTransaction[])}
  <ul>
    {#each transactions as { id, transaction, submittedAt } (id)}
      <li>
        <p class="what">
          <span>{transactionLine(transaction, session.node.social?.alliances)}</span>
          <time class="small muted" datetime={new Date(submittedAt).toISOString()}>{dateAndTime(submittedAt)}</time>
        </p>
        {#if transaction.kind === 'post'}<MessageText text={transaction.fields.text} />{/if}
        <p class="small"><TransactionFate {id} isSilent /></p>
      </li>
    {/each}
  </ul>
{/snippet}

<div class="stack">
  {#if byUser.length === 0}
    <p class="muted">{text.empty}</p>
  {:else}
    {@render rows(showsAll ? byUser : firstRows)}
    <p class="small muted">{text.scope}</p>
  {/if}
  {#if firstRows.length < byUser.length}
    <p>
      <button class="button" type="button" onclick={() => (showsAll = !showsAll)}>
        {showsAll ? text.fewer : text.all(byUser.length)}
      </button>
    </p>
  {/if}
  {#if byAgent.length > 0}
    <details>
      <summary>{text.byAgent(byAgent.length)}</summary>
      {@render rows(byAgent)}
    </details>
  {/if}
</div>

<style>
  li {
    padding-block: var(--gap-2);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .what {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--gap-3);
    overflow-wrap: anywhere;
  }
</style>
