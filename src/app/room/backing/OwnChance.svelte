<script lang="ts">
  import { backingText, chanceText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import { winsOfOwnTicket } from './lentBlocks.ts'

  /**
   * The number that leads in a room with backing: the user's chance of the next block. A node that does not
   * propose gets the blocks that its ticket has won instead. `isCompact` leaves out the details on a phone.
   */
  let { isCompact = false }: { isCompact?: boolean } = $props()
  const { session } = useApp()
  const text = backingText.chance
  const RECENT_ATTEMPTS = 4

  const view = $derived(session.node)
  const hasFinalBlock = $derived((view.status?.finalHeight ?? 0) > 0)
  $effect(() => (session.full && hasFinalBlock ? session.tab.social.subscribe() : undefined))
  const backing = $derived(session.full ? view.social?.backing : undefined)
  const own = $derived(backing?.proposers.find(({ publicKey }) => publicKey === view.status?.publicKey))
  /** The agent can pause between its blocks or decline a turn, and then a drawn ticket wins nothing. */
  const isSkipping = $derived(
    view.agent?.attempts
      .slice(0, RECENT_ATTEMPTS)
      .some(({ outcome, reason }) => outcome === 'passed' && (reason === 'interval' || reason === 'script'))
  )
  const wins = $derived(winsOfOwnTicket(view).flatMap(({ heights }) => heights).length)
  const knownBlocks = $derived(
    view.chain?.blocks.filter(({ status, height }) => status === 'final' && height > 0) ?? []
  )
</script>

{#if backing && own}
  <p class={{ compact: isCompact }} data-testid="own-chance">
    <strong>{chanceText(own.chance)}</strong>
    <span class="label">{isSkipping ? text.whileSkipping : text.label}</span>
    <span class="detail muted">{text.lenders(own.lenders)} {text.equalShare(backing.proposers.length)}</span>
  </p>
{:else if backing || !session.full}
  <p class={{ compact: isCompact }} data-testid="own-ticket">
    <strong>{wins}</strong>
    <span class="label">{text.wonByTicket(knownBlocks.length)}</span>
    <span class="detail muted">{session.full ? text.notProposer : text.watching}</span>
  </p>
{/if}

<style>
  p {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    column-gap: var(--gap-3);
    line-height: 1.25;
  }
  strong {
    grid-row: span 2;
    color: var(--accent);
    font-size: 2.5rem;
    font-variant-numeric: tabular-nums;
    letter-spacing: -0.02em;
    line-height: 1;
  }
  .label {
    align-self: end;
    font-weight: 650;
  }
  .detail {
    align-self: start;
    font-size: var(--step-small);
  }
  .compact {
    margin-bottom: var(--gap-3);
  }
  @media (max-width: 959px) {
    .compact {
      grid-template-columns: minmax(0, 1fr);
      margin-bottom: 0;
      font-size: 0.75rem;
      line-height: 1.1;
    }
    .compact strong {
      grid-row: auto;
      font-size: var(--step-2);
    }
    .compact .detail {
      display: none;
    }
  }
</style>
