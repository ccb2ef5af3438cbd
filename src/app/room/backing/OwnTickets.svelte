<script lang="ts">
  import type { Hex } from '#shared/hex'
  import { backingText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { winsOfOwnTicket } from './lentBlocks.ts'

  /** Lists who lends to the user and why, where the user's ticket goes, and which recent blocks it has won. */
  const { session } = useApp()
  const text = backingText.tickets

  /** The most lines of each kind, and the most blocks in a line, which leaves room for the activity below. */
  const MAX_LINES = 3
  const MAX_HEIGHTS = 4

  const view = $derived(session.node)
  const me = $derived(view.status?.publicKey)
  const backing = $derived(session.full ? view.social?.backing : undefined)
  const received = $derived(backing?.loans.filter(({ proposer }) => proposer === me).slice(0, MAX_LINES) ?? [])
  const given = $derived(backing?.loans.filter(({ lender }) => lender === me) ?? [])
  const unlisted = $derived(
    (backing?.proposers.find(({ publicKey }) => publicKey === me)?.lenders ?? 0) - received.length
  )
  const wins = $derived(winsOfOwnTicket(view).slice(0, MAX_LINES))
  const who = (key: Hex) => (key === me ? null : (view.names.get(key) ?? '?'))
</script>

<section aria-label={text.heading}>
  <h3>{text.heading}</h3>
  <ul class="small">
    {#each [...received, ...given] as loan (loan.lender + loan.proposer)}
      <li>
        <Avatar publicKey={loan.lender === me ? loan.proposer : loan.lender} size="18px" />
        <p>{text.loan(who(loan.lender), who(loan.proposer), loan)}<span class="muted">: {text.reasons(loan)}</span></p>
      </li>
    {/each}
    {#each wins as { proposer, name, heights } (proposer)}
      <li>
        <Avatar publicKey={proposer} size="18px" />
        <p><a href={blockHref(heights.at(-1)!)}>{text.wonFor(name, heights.slice(-MAX_HEIGHTS))}</a></p>
      </li>
    {/each}
  </ul>
  {#if unlisted > 0}<p class="small muted">{text.moreLenders(unlisted)}</p>{/if}
  {#if given.length + wins.length === 0}<p class="small muted">{backingText.rule}</p>{/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--gap-1);
    padding-block: var(--gap-2);
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: inherit;
  }
  li {
    display: grid;
    grid-template-columns: 1.25rem minmax(0, 1fr);
    gap: var(--gap-2);
  }
  li + li {
    margin-top: var(--gap-1);
  }
</style>
