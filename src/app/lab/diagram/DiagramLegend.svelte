<script lang="ts">
  import { labText } from '#app/i18n/lab/lab'

  /** Explains the marks on the lanes. It sits at the bottom of the diagram, to the right of `left`. */
  let { left }: { left: number } = $props()

  const { legend: text } = labText
</script>

<ul aria-label={text.label} style:left="{left + 4}px">
  <li>
    <svg viewBox="0 0 16 16" aria-hidden="true"><rect x="2" y="2" width="12" height="12" rx="3" /></svg>{text.block}
  </li>
  <li>
    <svg viewBox="0 0 16 16" aria-hidden="true"><circle cx="8" cy="8" r="5.5" /></svg>{text.vote}
  </li>
  <li>
    <svg viewBox="0 0 16 16" aria-hidden="true">
      <circle cx="8" cy="8" r="5.5" />
      <circle cx="8" cy="8" r="1" />
    </svg>{text.commit}
  </li>
  <li>
    <svg class="lost" viewBox="0 0 16 16" aria-hidden="true"><path d="M4 4l8 8M12 4l-8 8" /></svg>{text.lost}
  </li>
  <li>
    <svg class="notarised" viewBox="0 0 16 16" aria-hidden="true"><path d="M8 2v12" /></svg>{text.notarised}
  </li>
  <li>
    <svg class="final" viewBox="0 0 16 16" aria-hidden="true">
      <circle cx="8" cy="8" r="7" />
      <path d="M5 8.2l2.2 2.2L11 6" />
    </svg>{text.final}
  </li>
</ul>

<style>
  ul {
    position: absolute;
    right: 0;
    bottom: 0;
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 0 0.6em;
    background: var(--ground);
    color: var(--muted);
    font-size: 0.75rem;
    font-weight: 600;
    pointer-events: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: 2px;
  }
  svg {
    width: 1.15em;
    height: 1.15em;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.7;
    stroke-linecap: round;
  }
  .lost {
    stroke: var(--warn);
    stroke-width: 2.4;
  }
  .notarised {
    stroke: var(--accent);
    stroke-width: 4;
  }
  .final {
    stroke: var(--good);
  }
  @media (max-width: 719px) {
    ul {
      justify-content: space-between;
      gap: 0;
      font-size: 0.6875rem;
    }
  }
</style>
