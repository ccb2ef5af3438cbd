<script lang="ts">
  import { onMount } from 'svelte'
  import { MAX_TESTNET_WORKERS, TESTNET_HEARTBEAT_TTL } from '../../../bridge/testnet'
  import { testnetText as text } from '../../i18n/testnet'
  import { useApp } from '../../shell/appContext'
  import JoinPanel from '../room/JoinPanel.svelte'
  import FinalityLine from './FinalityLine.svelte'
  import type { Testnet } from './testnet.svelte'
  import TestnetTable from './TestnetTable.svelte'

  /** The testnet that this tab is in: its summary, its controls and its nodes. */
  let { testnet, onleave, onremove }: { testnet: Testnet; onleave: () => void; onremove: () => void } = $props()
  const { session } = useApp()

  /** How often the table is refreshed, which is twice per block. */
  const POLL_MS = 1000
  const newTabHref = `${location.pathname}${location.search}#/testnet`
  const isPartitioned = $derived(testnet.plan?.partition != null)
  const isFull = $derived((testnet.plan?.workers.length ?? 0) >= MAX_TESTNET_WORKERS)
  const isBusy = $derived(testnet.task !== null)

  onMount(() => {
    testnet.poll()
    const timer = setInterval(() => document.hidden || testnet.poll(), POLL_MS)
    return () => clearInterval(timer)
  })
</script>

<FinalityLine rows={testnet.rows} />
<div class="actions toolbar">
  <button
    class="button primary"
    type="button"
    disabled={isBusy}
    onclick={() => (isPartitioned ? testnet.heal() : testnet.splitInHalf())}
    >{isPartitioned ? text.heal : text.split}</button
  >
  <button class="button" type="button" disabled={isFull} onclick={() => testnet.addNode()}>{text.add}</button>
  <a class="button" href={newTabHref} target="_blank" rel="noopener">{text.addTab} ↗</a>
</div>
{#if isFull}<p class="muted small">{text.full}</p>{/if}
{#if session.tab.phase === 'failed'}<JoinPanel />{/if}
<div class="nodes"><TestnetTable {testnet} /></div>
<div class="end">
  <ul class="muted small">
    {#each text.notes(TESTNET_HEARTBEAT_TTL) as note (note)}<li>{note}</li>{/each}
  </ul>
  <div class="actions">
    <button class="button" type="button" disabled={isBusy} onclick={onleave}>{text.leave}</button>
    <button class="button danger" type="button" disabled={isBusy} aria-haspopup="dialog" onclick={onremove}
      >{text.remove}</button
    >
  </div>
</div>

<style>
  .nodes {
    position: relative;
  }
  .end {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    justify-content: space-between;
    gap: var(--gap-4);
  }
  ul {
    flex: 0 1 50rem;
    padding-inline-start: var(--gap-4);
    list-style: disc;
  }
  li + li {
    margin-top: var(--gap-1);
  }
  @media (max-width: 479px) {
    .toolbar .button {
      flex: 1 1 auto;
      padding-inline: var(--gap-2);
      font-size: 0.875rem;
    }
  }
  @media (min-width: 1180px) {
    .nodes {
      padding: var(--gap-1) var(--gap-2);
      border: 1px solid var(--line);
      border-radius: var(--radius);
      background: var(--card);
    }
  }
</style>
