<script lang="ts">
  import type { MiningStatus } from '../../../bridge/views/production'
  import { miningText as m } from '../../i18n/mining'
  import { useApp } from '../../shell/appContext'
  import { eligibilityChecks } from './miningStats'

  /**
   * Lists the conditions for proposing a block, with advice for each one that this node does not
   * meet.
   */
  let { mining }: { mining: MiningStatus } = $props()
  const { session } = useApp()
  const checks = $derived(eligibilityChecks(mining))
</script>

<section class="card" aria-label={m.checks.heading}>
  <h2>{m.checks.heading}</h2>
  <p role="status" class={mining.eligible ? 'yes' : 'no'}>
    {mining.eligible ? m.checks.yes : `${m.checks.no} ${session.node.status?.reason ?? ''}`}
  </p>
  <ul class="stack">
    {#each checks as { name, met } (name)}
      <li class:done={met}>
        <span class="mark" aria-hidden="true">{met ? '✓' : '✕'}</span>
        <span class="what"
          ><strong>{m.checks.names[name]}</strong>
          <span class="visually-hidden">{met ? m.checks.met : m.checks.notMet}</span>
          <span class="muted">{m.checks.values[name](mining)}</span>
          {#if !met}<span class="below">{m.checks.todo[name]}</span>{/if}</span
        >
      </li>
    {/each}
  </ul>
  {#if mining.gate === null}<p class="muted small">{m.checks.free}</p>{/if}
</section>

<style>
  .yes,
  .no {
    font-weight: 600;
  }
  ul {
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-3);
  }
</style>
