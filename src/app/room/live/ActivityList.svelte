<script lang="ts">
  import type { Hex } from '#shared/hex'
  import { activityText as text } from '../../i18n/room/live.ts'
  import { pollText } from '../../i18n/social/poll.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { formatAmount } from '../../i18n/formatAmount.ts'
  import { holdHeight } from '../../ui/holdHeight.ts'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import { hasBacking } from '../backing/hasBacking.ts'
  import OwnTickets from '../backing/OwnTickets.svelte'
  import TransactionFate from '../transactions/TransactionFate.svelte'
  import ActivityMeme from './ActivityMeme.svelte'
  import { activityRows, type ActivityFilter } from './activityRows.ts'
  import { blockMemes } from './blockMemes.svelte.ts'
  import EventLine from './EventLine.svelte'
  import { headlineBlock } from './headlineText.ts'
  import { unansweredOffers } from '../alliances/crossedOffers.svelte.ts'
  import OwnTurn from './OwnTurn.svelte'
  import { pinnedRows, pollKey, type PinnedRow } from './pinnedRows.ts'
  import Poll from './Poll.svelte'
  import PollDialog from './PollDialog.svelte'
  import { watchMemes } from './watchMemes.svelte.ts'

  /** Lists what has happened in the room. `onpick` opens a node's dialog, and `onlist` the list of nodes. */
  let { onpick, onlist }: { onpick: (publicKey: Hex) => void; onlist: () => void } = $props()
  const { session } = useApp()
  const id = $props.id()

  const view = $derived(session.node)
  /** Social data is extra work for the node, so the subscription waits for a final block. */
  const hasFinalBlock = $derived((view.status?.finalHeight ?? 0) > 0)
  $effect(() => (hasFinalBlock ? session.tab.social.subscribe() : undefined))
  watchMemes(session)

  let filter = $state<ActivityFilter>('all')
  let isAsking = $state(false)
  const poll = $derived(view.social?.poll ?? null)
  let placed: PinnedRow[] = []
  const pinned = $derived.by(() => {
    placed = pinnedRows(placed, { offers: unansweredOffers(view.social), poll, height: view.status?.height ?? 0 })
    return placed.filter(row => filter === 'all' || 'offer' in row)
  })
  const rows = $derived(
    activityRows(
      {
        events: view.events,
        memes: blockMemes.latest,
        transactions: view.transactions,
        receipts: view.receipts,
        poll: poll && !pinned.some(({ key }) => key === pollKey(poll)) ? poll : null,
        me: view.status?.publicKey ?? '',
        toldHeights: [headlineBlock(view.chain)?.height, view.persuasion?.own?.height]
      },
      filter
    )
  )
  const mayAsk = $derived(view.social !== null && (poll?.until ?? 0) <= (view.status?.height ?? 0))
</script>

{#snippet block(height: number)}
  {#if session.full}<a href={blockHref(height)}>#{height}</a>{:else}#{height}{/if}
{/snippet}

<section class="card" aria-labelledby={id}>
  <header class="flow apart">
    <h2 {id}>{text.heading}</h2>
    <SegmentedControl label={text.filter} options={text.filters} bind:value={filter} />
  </header>
  <!-- A scrollable region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="rows" role="group" aria-labelledby={id} tabindex="0">
    <!-- Everything below these rows changes its height by itself, which would move their buttons. -->
    {#each pinned as row (row.key)}
      <div class="pinned" {@attach holdHeight()}>
        {#if 'poll' in row}
          <Poll poll={row.poll} />
        {:else}
          {const { proposer, members } = $derived(row.offer)}
          {const name = $derived(members.find(({ publicKey }) => publicKey === proposer)?.name ?? '')}
          {#if row.endedAt === null}
            <p class="offer">
              <strong>{text.offer(name)}</strong>
              <button class="button" type="button" aria-label={text.answerTo(name)} onclick={() => onpick(proposer)}>
                {text.answer}
              </button>
            </p>
          {:else}
            <p class="muted">{text.offerEnded(name)}</p>
          {/if}
        {/if}
      </div>
    {/each}
    {#if hasBacking(view.status)}<OwnTickets />{/if}
    <OwnTurn />
    <ol>
      {#each rows as row (row.key)}
        <li>
          {#if 'meme' in row}
            <ActivityMeme meme={row.meme} />
          {:else if 'event' in row}
            <EventLine event={row.event} />
          {:else if 'poll' in row}
            <Poll poll={row.poll} />
          {:else if 'receipt' in row}
            <p>
              {#if row.receipt.payer}
                <strong>{row.receipt.line}</strong> {@render block(row.height)}
              {:else}
                {row.receipt.line}
              {/if}
            </p>
          {:else}
            <p role="status" data-transaction={row.key}>
              {#if row.payment.status === 'final'}
                <strong>{text.reached(formatAmount(row.amount), view.names.get(row.to))}</strong>
                {@render block(row.height)}
              {:else}
                <TransactionFate id={row.key} isDescribed isSilent />
              {/if}
            </p>
          {/if}
        </li>
      {:else}
        {#if pinned.length === 0}<li class="muted">{text.empty[filter]}</li>{/if}
      {/each}
    </ol>
  </div>
  <footer class="flow apart small">
    <button class="link" type="button" aria-haspopup="dialog" onclick={onlist}>{text.nodes}</button>
    {#if mayAsk}
      <button class="link" type="button" aria-haspopup="dialog" onclick={() => (isAsking = true)}>
        {pollText.heading}
      </button>
    {/if}
  </footer>
</section>

{#if isAsking}<PollDialog onclose={() => (isAsking = false)} />{/if}

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    padding-block: var(--gap-2) 0;
  }
  /* Containment stops a new row from affecting the layout outside the list. */
  .rows {
    contain: strict;
    height: 26rem;
    margin-top: var(--gap-2);
    border-block: 1px solid var(--line);
    overflow-y: auto;
    font-size: 0.9375rem;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  li {
    padding: var(--gap-2) 0;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .pinned {
    align-content: center;
    padding: var(--gap-2) 0;
    border-bottom: 1px solid var(--line);
  }
  .offer {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
    align-items: center;
    gap: var(--gap-2);
  }
  footer .link {
    min-height: var(--target);
  }
  @media (min-width: 1180px) {
    .rows {
      height: auto;
    }
  }
</style>
