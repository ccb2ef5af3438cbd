<script lang="ts">
  import type { Hex } from '#shared/hex'
  import { persuasionText } from '../../i18n/social/persuasion.ts'
  import { useApp } from '../../session/appContext.ts'
  import StanceIcon from './StanceIcon.svelte'

  /**
   * Shows on a node of the ring how it takes the newest block, or that the block is its own. A
   * crowded ring has no room for words.
   */
  let { publicKey, isCrowd }: { publicKey: Hex; isCrowd: boolean } = $props()
  const { session } = useApp()
  const text = persuasionText.ring

  const block = $derived(session.node.persuasion?.current ?? null)
  const stance = $derived(block?.stances.find(({ judge }) => judge === publicKey))
  const sway = $derived(stance?.swayedBy[0])
  const isFinal = $derived(block !== null && block.height <= (session.node.status?.finalHeight ?? 0))
</script>

{#if block?.proposer === publicKey}
  <span class={['corner', 'block', block.outcome]} aria-hidden="true">#{block.height}</span>
  {#if block.outcome === 'heldBack' && !isCrowd}
    <span class="stance lost" aria-hidden="true">
      {isFinal ? text.lostTurn : text.overtaken}
    </span>
  {/if}
{:else if stance}
  <span class="corner"><StanceIcon liked={stance.objection === null} /></span>
  {#if !isCrowd && stance.objection !== null}
    {const isAlly = $derived(stance.objection === 'lowTrust' && stance.swayedBy.includes('ally'))}
    {const why = $derived(isAlly ? text.allyWaits : text.objection(stance.objection))}
    <span class="stance"><b class="below">{text.waits(stance.delayMs)}</b>{why}</span>
  {:else if !isCrowd && sway}
    <span class="stance swayed">{text.wonOver}<b class="below">{text.sway(sway)}</b></span>
  {/if}
{/if}

<style>
  .corner {
    position: absolute;
    top: calc(max(24px, var(--face) / 2) + var(--face) / 2 - 1.1rem);
    left: calc(50% + var(--face) / 2 - 0.7rem);
  }
  .block {
    padding: 0 0.25em;
    border: 1px solid var(--edge);
    border-radius: 5px;
    background: var(--card);
    font-size: 0.6875rem;
    font-variant-numeric: tabular-nums;
    font-weight: 650;
  }
  .block:is(.lost, .heldBack) {
    color: var(--bad);
    text-decoration: line-through;
  }
  .stance {
    position: absolute;
    bottom: 100%;
    z-index: 1;
    padding: 0.2em 0.6em;
    border: 1px solid;
    border-radius: var(--radius-small);
    background: var(--card);
    color: var(--warn);
    font-size: 0.75rem;
    line-height: 1.15;
    text-align: center;
    white-space: nowrap;
  }
  .swayed {
    color: var(--good);
  }
  .stance.lost {
    color: var(--bad);
    font-weight: 700;
  }
</style>
