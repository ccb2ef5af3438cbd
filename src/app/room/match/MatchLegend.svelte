<script lang="ts">
  import { matchText } from '../../i18n/agent/match.ts'
  import { GOLD, GREY } from '../../ui/drawing/things.ts'
  import { LISTENER_PATH, TICKET_PATH } from './map/sprites.ts'

  /** The rules of a match in three pictures, which are those of the map. */
  const text = matchText.legend
</script>

<ul aria-label={text.label}>
  <li>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d={LISTENER_PATH} fill={GREY} /></svg>{text.listener}
  </li>
  <li>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d={TICKET_PATH} fill={GOLD} /></svg>{text.ticket}
  </li>
  <li>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path class="link" d="M0 16Q12 6 24 16" /></svg>{text.ally}
  </li>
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
  .link {
    fill: none;
    stroke: var(--text);
    stroke-width: 3;
    stroke-dasharray: 6 4;
  }
</style>
