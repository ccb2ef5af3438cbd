<script lang="ts">
  import { accountText } from '../../i18n/chain/account.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { dateAndTime } from '../../i18n/format.ts'

  /** Lists the latest payments to the user, newest first. */
  const { session } = useApp()
  const text = accountText.received
</script>

<section class="card" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <ul>
    {#each session.node.receipts as { id, line, height, payer } (id)}
      <li class="flow apart">
        {#if payer}
          <p>
            {line}
            {#if session.full}<a href={blockHref(height)}>#{height}</a>{:else}#{height}{/if}
          </p>
          <time class="small muted" datetime={new Date(payer.timestamp).toISOString()}>
            {dateAndTime(payer.timestamp)}
          </time>
        {:else}
          <p>{line}</p>
        {/if}
      </li>
    {:else}
      <li class="muted">{text.empty}</li>
    {/each}
  </ul>
  {#if session.node.receiptsNote !== ''}<p class="small muted">{session.node.receiptsNote}</p>{/if}
</section>

<style>
  li {
    row-gap: 0;
    padding-block: var(--gap-2);
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
</style>
