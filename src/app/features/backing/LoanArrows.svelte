<script lang="ts">
  import type { Hex } from '#bridge/hex'
  import type { Loan } from '#bridge/views/backing'
  import { backingText } from '../../i18n/social/backing'
  import { useApp } from '../../shell/appContext'
  import { dialRadius, type RingGeometry } from '../live/ringLayout'
  import { lentBlocks } from './lentBlocks'
  import { loanLines, type Lending } from './loanLines'

  /** Draws who lends a ticket to whom. A light node knows only the tickets that have won a recent block. */
  let { geometry }: { geometry: RingGeometry } = $props()
  const { session } = useApp()
  const id = $props.id()
  const text = backingText.tickets

  const view = $derived(session.node)
  const me = $derived(view.status?.publicKey)
  const loans: readonly (Loan | Lending)[] = $derived.by(() => {
    if (session.full) return view.social?.backing?.loans ?? []
    const wins = lentBlocks(view.chain).map(({ lender, proposer }) => ({ lender, proposer }))
    return [...new Map(wins.map(win => [win.lender + win.proposer, win])).values()]
  })
  const lines = $derived(loanLines(loans, me, geometry))
  const size = $derived(geometry.size)
  const rim = $derived(dialRadius(geometry.radius) + 2)

  function describe(loan: Loan | Lending): string {
    const who = (key: Hex) => (key === me ? null : (view.names.get(key) ?? '?'))
    if (!('share' in loan)) return text.wonWith(who(loan.lender), who(loan.proposer))
    return `${text.loan(who(loan.lender), who(loan.proposer), loan)}: ${text.reasons(loan)}`
  }
</script>

{#if lines.length > 0}
  <svg
    viewBox="{-size / 2} {-size / 2} {size} {size}"
    role="group"
    aria-label={session.full ? text.ring : text.wonRing}
  >
    <clipPath {id}>
      <path
        clip-rule="evenodd"
        d="M{-size} {-size}H{size}V{size}H{-size}ZM{-rim} 0A{rim} {rim} 0 0 0 {rim} 0A{rim} {rim} 0 0 0 {-rim} 0"
      />
    </clipPath>
    {#each lines as { key, loan, mine, path, head } (key)}
      <g class={{ mine }} role="img" aria-label={describe(loan)}>
        <path class="line" d={path} clip-path="url(#{id})" />
        <path class="head" d="M0 0l-11-6v12Z" transform="translate({head.x} {head.y}) rotate({head.angle})" />
      </g>
    {/each}
  </svg>
{/if}

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    color: var(--edge);
    pointer-events: none;
  }
  .line {
    fill: none;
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
