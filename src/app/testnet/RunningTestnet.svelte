<script lang="ts">
  import { onMount } from 'svelte'
  import { MAX_TESTNET_WORKERS, TESTNET_HEARTBEAT_TTL } from '#shared/testnet'
  import { conflictRuleText } from '../i18n/social/conflictRule.ts'
  import { testnetText as text } from '../i18n/node/testnet.ts'
  import { useApp } from '../session/appContext.ts'
  import { describeRules, familyText } from '../ui/familyText.ts'
  import JoinPanel from '../room/joining/JoinPanel.svelte'
  import FinalityLine from './FinalityLine.svelte'
  import NewTabLink from './NewTabLink.svelte'
  import SidesPicture from './SidesPicture.svelte'
  import type { Testnet } from './testnet.svelte.ts'
  import type { TestnetPlan } from './testnetPlan.ts'
  import TestnetTable from './TestnetTable.svelte'

  /** The testnet that this tab is in: its rules, its summary, its controls and its nodes. Below a guide, a picture of the sides comes first. */
  let {
    testnet,
    plan,
    isGuided,
    onanother,
    onleave,
    onremove
  }: {
    testnet: Testnet
    plan: TestnetPlan
    isGuided: boolean
    onanother: () => void
    onleave: () => void
    onremove: () => void
  } = $props()
  const { session } = useApp()

  /** How often the table is refreshed, which is twice per block. */
  const POLL_MS = 1000
  const isPartitioned = $derived(plan.partition !== null)
  const isFull = $derived(plan.workers.length >= MAX_TESTNET_WORKERS)
  /** A quorum of validators can change the rules that the testnet started with. */
  const rules = $derived(session.live ? session.node.rules : plan.rules)

  onMount(() => {
    testnet.poll()
    const timer = setInterval(() => document.hidden || testnet.poll(), POLL_MS)
    return () => clearInterval(timer)
  })
</script>

{#snippet rulesAndWaysOut()}
  <section class="flow apart" aria-labelledby="testnet-rules">
    <div class="rules">
      <h2 id="testnet-rules">{describeRules(rules)}</h2>
      <p class="muted small">{text.proposers(familyText(rules).rule, rules.family === 'chaos')}</p>
    </div>
    <div class="actions toolbar">
      <a class="button" href="#/">{text.watch}</a>
      <button class="button" type="button" aria-haspopup="dialog" onclick={onanother}>{text.another}</button>
      <button class="button" type="button" onclick={onleave}>
        {text.leave(session.settings.beforeTestnet?.wasNode === true)}
      </button>
    </div>
  </section>
{/snippet}

{#if isGuided}
  <SidesPicture rows={testnet.rows} />
{:else}
  {@render rulesAndWaysOut()}
  <FinalityLine rows={testnet.rows} />
{/if}
<div class="actions toolbar">
  <button class="button primary" type="button" onclick={() => (isPartitioned ? testnet.heal() : testnet.splitInHalf())}>
    {isPartitioned ? text.heal : text.split}
  </button>
  <button class="button" type="button" disabled={isFull} onclick={() => testnet.addNode()}>{text.add}</button>
  <NewTabLink text={text.addTab} />
</div>
{#if isGuided}<FinalityLine rows={testnet.rows} />{/if}
{#if isFull}<p class="muted small">{text.full}</p>{/if}
{#if session.tab.phase === 'failed' || session.tab.isSecondTab}<JoinPanel />{/if}
<div class="nodes"><TestnetTable {testnet} /></div>
{#if isGuided}{@render rulesAndWaysOut()}{/if}
<div class="end">
  <ul class="muted small">
    {#if plan.conflicts !== 'majority'}<li>{conflictRuleText.notes[plan.conflicts]}</li>{/if}
    {#each text.notes(TESTNET_HEARTBEAT_TTL) as note (note)}<li>{note}</li>{/each}
  </ul>
  <button class="button danger" type="button" aria-haspopup="dialog" onclick={onremove}>{text.remove}</button>
</div>

<style>
  .rules {
    flex: 1 1 20rem;
  }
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
    .toolbar :global(.button) {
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
