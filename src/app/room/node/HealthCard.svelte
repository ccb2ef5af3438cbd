<script lang="ts">
  import { healthText as text } from '../../i18n/node/nodeHealth.ts'
  import { useApp } from '../../session/appContext.ts'
  import { serverLink } from '../connection/serverLink.svelte.ts'
  import { nodeHealth } from './nodeHealth.ts'

  /** Says whether the node is healthy, and gives the result of each check. */
  const { session } = useApp()
  const SYMBOLS = { good: '✓', waiting: '…', problem: '!' }

  const health = $derived.by(() => {
    // The last update says nothing about the present.
    if (session.tab.isUnresponsive) return null
    const { status, me, agents, peers, servers, storage, info, mining } = session.node
    const hasDiverged = session.tab.divergence !== null
    return status && nodeHealth({ status, me, agents, peers, servers, storage, info, mining, serverLink, hasDiverged })
  })
</script>

{#if health}
  <section class="card" aria-label={text.label}>
    <h2 class={health.state}>{text.verdict[health.state]}</h2>
    <ul class="stack wide">
      {#each health.checks as check (check.name)}
        <li class={check.state}>
          <span class="mark" role="img" aria-label={text.states[check.state]}>{SYMBOLS[check.state]}</span>
          <p><strong>{text.checks[check.name]}</strong> <span>{check.text}</span></p>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  .good {
    --tone: var(--good);
  }
  .waiting {
    --tone: var(--text);
  }
  .problem {
    --tone: var(--warn);
  }
  h2 {
    color: var(--tone);
  }
  li {
    display: flex;
    gap: var(--gap-3);
  }
  .mark {
    border-color: var(--tone);
    color: var(--tone);
    font-weight: 700;
  }
  p {
    align-self: center;
  }
  @media (max-width: 719px) {
    strong::after {
      content: ':';
    }
  }
  @media (min-width: 720px) {
    p {
      display: grid;
      grid-template-columns: 6rem minmax(0, 1fr);
      gap: var(--gap-2);
    }
  }
</style>
