<script lang="ts">
  import type { MatchLevel } from '#agent/script/tasteMap'
  import { matchText } from '../../i18n/agent/match.ts'
  import { GOLD, GREY } from '../../ui/drawing/things.ts'
  import type { EntryLook } from './entryLooks.ts'
  import { HOUSE_PATH, LISTENER_PATH, TICKET_PATH } from './map/shapes.ts'

  /** The rules of a match in the pictures of the map. */
  let { level, looks }: { level: MatchLevel; looks: readonly EntryLook[] } = $props()
  const text = matchText.legend
</script>

<ul aria-label={text.label}>
  <li>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d={LISTENER_PATH} fill="none" class="outline" /></svg>{
      text.listener
    }
  </li>
  <li>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d={TICKET_PATH} fill={GOLD} /></svg>{text.ticket}
  </li>
  <li>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path class="link" d="M0 16Q12 6 24 16" /></svg>{text.ally[level]}
  </li>
  {#if level === 2}
    <li>
      <svg viewBox="0 0 24 24" aria-hidden="true"><path class="trail" d="M3 18h6l8-8V5" /></svg>{text.trail}
    </li>
  {/if}
  {#if looks.some(({ isHouse }) => isHouse)}
    <li>
      <svg viewBox="-4 -4 32 32" aria-hidden="true"><path class="house" d={HOUSE_PATH} /></svg>{text.house}
    </li>
  {/if}
  {#if looks.some(({ hasColour }) => !hasColour)}
    <li>
      <svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="12" cy="12" r="8" fill={GREY} /></svg>{text.grey}
    </li>
  {/if}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.15em 0.7em;
    color: var(--muted);
    font-size: 0.8125em;
    line-height: 1.3;
  }
  li {
    display: flex;
    align-items: center;
    gap: 0.35em;
  }
  svg {
    flex: none;
    width: 1.35em;
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .outline {
    stroke: var(--text);
  }
  .house {
    fill: var(--text);
    stroke: none;
  }
  .trail {
    fill: none;
    stroke: var(--edge);
    stroke-width: 4;
    stroke-linecap: round;
  }
  .link {
    fill: none;
    stroke: var(--text);
    stroke-width: 3;
    stroke-dasharray: 6 4;
  }
</style>
