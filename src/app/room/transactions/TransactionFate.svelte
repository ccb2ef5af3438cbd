<script lang="ts">
  import type { Hex } from '#shared/hex'
  import { transactionText as text } from '../../i18n/chain/transactions.ts'
  import { anchorText } from '../../i18n/room/anchor.ts'
  import { useApp } from '../../session/appContext.ts'
  import { isCutOff } from '../nodeCondition.ts'
  import { blockHref, proofHref } from '../../session/navigation/routes.ts'
  import { serverLink } from '../connection/serverLink.svelte.ts'
  import { awaitsAnchor } from '../joining/awaitsAnchor.ts'
  import { isQuorumLost } from '../joining/governance.ts'

  /**
   * Shows whether one of this node's transactions is pending, final or failed. Render it before the
   * transaction exists, because screen readers announce only changes to an existing live region.
   */
  let {
    id,
    isDescribed = false,
    isSilent = false
  }: {
    id: Hex | null
    /** Adds what the transaction does, for a control that can send several different ones. */
    isDescribed?: boolean
    /** Leaves out the live region, for the rows of a list. */
    isSilent?: boolean
  } = $props()
  const { session, overlay } = useApp()
  const ICONS = { pending: '…', final: '✓', dropped: '✕' } as const

  const fate = $derived(session.tab.transactions.find(id))
  const description = $derived(isDescribed ? fate?.transaction.text : undefined)
  const obstacle = $derived.by(() => {
    const { status, peers } = session.node
    if (status === null) return null
    if (awaitsAnchor(status, serverLink) && !isCutOff(peers)) return anchorText.waits
    return isQuorumLost(status) ? text.noQuorum : status.reasonCode === 'alone' ? text.noPeers : null
  })
</script>

<span class={['fate', fate?.status ?? 'visually-hidden']} role={isSilent ? undefined : 'status'} data-transaction={id}>
  {#if fate}
    {#if description}<span class="description">{description}</span>{/if}
    <span class="icon" aria-hidden="true">{ICONS[fate.status]}</span>
    <span>
      {#if fate.status === 'final'}
        <strong>{text.final}</strong>
        {text.finalIn}
        {#if session.full}
          <a href={blockHref(fate.height)} onclick={() => (overlay.open = null)}>
            {text.block(fate.height)}
          </a>
        {:else}
          {text.block(fate.height)}
        {/if}.
        {#if isDescribed || isSilent}
          <a href={proofHref(`transaction/${fate.blockHash}/${fate.index}`)} onclick={() => (overlay.open = null)}>
            {text.prove}
          </a>
        {/if}
      {:else if fate.status === 'dropped'}
        <strong>{text.failed}</strong> {fate.message}
      {:else}
        <strong>{text.pending}</strong>
        {fate.message ?? (fate.tentative ? text.tentative(fate.tentative.height) : text.waiting)}
        {#if obstacle !== null}{obstacle} {text.doNotRepeat}{/if}
      {/if}
    </span>
  {/if}
</span>

<style>
  .fate {
    display: grid;
    grid-template-columns: 1em minmax(0, 1fr);
    gap: 0 var(--gap-1);
    overflow-wrap: anywhere;
  }
  .description {
    grid-column: 1 / -1;
  }
  .icon,
  strong {
    color: var(--tone);
    font-weight: 650;
  }
  a {
    white-space: nowrap;
  }
  .pending {
    --tone: var(--warn);
  }
  .final {
    --tone: var(--good);
  }
  .dropped {
    --tone: var(--bad);
  }
</style>
