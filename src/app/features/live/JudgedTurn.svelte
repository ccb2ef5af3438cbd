<script lang="ts">
  import type { JudgedBlockView } from '../../../bridge/persuasion'
  import type { Hex } from '../../../bridge/hex'
  import { t } from '../../i18n'
  import { persuasionText as text } from '../../i18n/persuasion'
  import { useApp } from '../../shell/appContext'
  import StanceIcon from './StanceIcon.svelte'
  import { stanceLines } from './turnSummary'

  /** Says how a block fared, and who liked it or held back. Its height is fixed. */
  let { block, empty }: { block: JudgedBlockView | null; empty: string } = $props()
  const { session } = useApp()

  const me = $derived(session.node.status?.publicKey)
  const otherName = (key: Hex | null) => (key === me ? null : (session.node.names.get(key ?? '') ?? ''))
  const lines = $derived(stanceLines(block?.stances ?? [], key => otherName(key) ?? t.you))
</script>

<div class="turn">
  {#if block}
    <p class={['outcome', block.outcome]}>{text.outcome(block, otherName(block.proposer), otherName(block.winner))}</p>
    <ul>
      {#each lines as { liked, who, why }, i (i)}
        <li>
          <StanceIcon {liked} />
          <p><span class="who">{who}</span> <span class="muted small">{why}</span></p>
        </li>
      {/each}
    </ul>
  {:else}<p class="muted">{empty}</p>{/if}
</div>

<style>
  .turn {
    contain: strict;
    height: 10rem;
    overflow-y: auto;
    line-height: 1.25;
  }
  .outcome {
    font-weight: 650;
  }
  .heldBack {
    color: var(--bad);
  }
  li {
    display: grid;
    grid-template-columns: 1.25rem minmax(0, 1fr);
    gap: var(--gap-2);
    margin-top: 0.4rem;
  }
  span {
    display: block;
  }
  .who::first-letter {
    text-transform: uppercase;
  }
  @media (max-width: 479px) {
    .turn {
      height: 11rem;
      font-size: 0.9375rem;
    }
  }
</style>
