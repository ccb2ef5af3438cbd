<script lang="ts">
  import { agentMatchText } from '#app/i18n/agent/agentMatch'
  import { HIGH_FUEL } from './verdictOf.ts'

  /** One bar for each turn, whose full height is the limit. `fuel` is in permille. */
  let { fuel }: { fuel: readonly number[] } = $props()
  const text = agentMatchText.fuel
</script>

<ol aria-label={text.label}>
  {#each fuel as used, index (index)}
    <li title={text.inTurn(index + 1, used)}>
      <span class={['bar', { high: used >= HIGH_FUEL }]} style:height="{Math.min(100, used / 10)}%"></span>
      <span class="visually-hidden">{text.inTurn(index + 1, used)}</span>
    </li>
  {/each}
</ol>
<p class="muted small">{text.more}</p>

<style>
  ol {
    position: relative;
    display: flex;
    gap: 2px;
    height: 3rem;
    border-top: 2px dashed var(--bad);
  }
  li {
    display: flex;
    flex: 1;
    align-items: end;
    background: var(--raised);
  }
  .bar {
    flex: 1;
    min-height: 2px;
    background: var(--accent);
    forced-color-adjust: none;
  }
  .high {
    background: var(--bad);
  }
</style>
