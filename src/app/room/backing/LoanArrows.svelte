<script lang="ts">
  import type { Hex } from '#shared/hex'
  import type { Loan } from '#shared/views/backing'
  import { backingText } from '../../i18n/social/backing.ts'
  import { useApp } from '../../session/appContext.ts'
  import RingLayer from '../live/RingLayer.svelte'
  import type { RingGeometry } from '../live/ringLayout.ts'
  import { lentBlocks } from './lentBlocks.ts'
  import { loanLines, type Lending } from './loanLines.ts'

  /** Draws who lends a ticket to whom. A light node knows only the tickets that have won a recent block. */
  let { geometry }: { geometry: RingGeometry } = $props()
  const { session } = useApp()
  const text = backingText.tickets

  const view = $derived(session.node)
  const me = $derived(view.status?.publicKey)
  const loans: readonly (Loan | Lending)[] = $derived.by(() => {
    if (session.full) return view.social?.backing?.loans ?? []
    const wins = lentBlocks(view.chain).map(({ lender, proposer }) => ({ lender, proposer }))
    return [...new Map(wins.map(win => [win.lender + win.proposer, win])).values()]
  })
  const lines = $derived(loanLines(loans, me, geometry))

  function describe(loan: Loan | Lending): string {
    const who = (key: Hex) => (key === me ? null : (view.names.get(key) ?? '?'))
    if (!('share' in loan)) return text.wonWith(who(loan.lender), who(loan.proposer))
    return `${text.loan(who(loan.lender), who(loan.proposer), loan)}: ${text.reasons(loan)}`
  }
</script>

{#if lines.length > 0}
  <RingLayer {...geometry} label={session.full ? text.ring : text.wonRing}>
    {#snippet children(outsideDial)}
      {#each lines as { key, loan, mine, path, head } (key)}
        <g class={{ mine }} role="img" aria-label={describe(loan)}>
          <path class="line" d={path} clip-path={outsideDial} />
          <path class="head" d="M0 0l-11-6v12Z" transform="translate({head.x} {head.y}) rotate({head.angle})" />
        </g>
      {/each}
    {/snippet}
  </RingLayer>
{/if}

<style>
  .line {
    stroke: currentColor;
    stroke-width: 1.5;
  }
  .head {
    fill: currentColor;
  }
  .mine {
    color: var(--good);
  }
  .mine .line {
    stroke-width: 3;
  }
</style>
