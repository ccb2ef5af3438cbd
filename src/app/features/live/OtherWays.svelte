<script lang="ts">
  import { t } from '../../i18n'
  import { LAZY_COMPONENTS } from '../../shell/lazyComponents'
  import { TAB_HREFS } from '../../shell/sections'

  /** The front page's ways into the rest of the page, for a visitor who has not come to play. A student's come first. */
  const text = t.now.ways
  /** Each icon is an SVG path on a 24 × 24 grid. */
  const WAYS = [
    { ...text.teach, href: TAB_HREFS.teach, icon: 'M3 4h18M5 4v11h14V4M12 15v2l-4 4m4-4 4 4M9 12V9m3 3V7m3 5v-2' },
    { ...text.write, href: TAB_HREFS.workbench, icon: 'm8 7-5 5 5 5m8-10 5 5-5 5M13.5 5l-3 14' },
    { ...text.test, href: TAB_HREFS.testnet, icon: 'M4 4h16v6H4Zm0 10h16v6H4ZM7.5 7h.5m-.5 10h.5' },
    { ...text.split, href: TAB_HREFS.simulator, icon: 'm13 3-3 6 4 5-3 7M2.5 12H7m10 0h4.5' }
  ]
</script>

<section aria-label={text.label}>
  <div class="more card stack">
    <h2>{text.learn}</h2>
    {#await LAZY_COMPONENTS.continueCourse() then { default: ContinueCourse }}<ContinueCourse />{/await}
    {#await LAZY_COMPONENTS.classCodeForm() then { default: ClassCodeForm }}<ClassCodeForm />{/await}
  </div>
  {#each WAYS as { title, about, href, icon } (href)}
    <a {href}>
      <svg viewBox="0 0 24 24" width="44" height="44" aria-hidden="true"><path d={icon} /></svg>
      <strong>{title}</strong> <span class="muted">{about}</span>
    </a>
  {/each}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--gap-2);
  }
  a {
    display: grid;
    align-content: start;
    gap: var(--gap-1);
    padding: var(--gap-3);
    line-height: 1.3;
    overflow-wrap: anywhere;
    text-decoration: none;
  }
  a:hover strong {
    text-decoration: underline;
  }
  svg {
    display: none;
    grid-row: span 2;
    padding: 9px;
    border-radius: 50%;
    background: var(--accent-soft);
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  span {
    font-size: 0.875rem;
  }
  .more {
    grid-column: 1 / -1;
    align-content: start;
    min-height: 6.875rem;
    border-color: var(--accent);
  }
  @media (min-width: 720px) {
    section {
      grid-template-columns: repeat(4, minmax(0, 1fr));
    }
  }
  @media (min-width: 1180px) {
    section {
      grid-template-columns: minmax(0, 1fr);
      align-content: start;
    }
    a {
      grid-template-columns: auto minmax(0, 1fr);
      align-content: center;
      align-items: center;
      column-gap: var(--gap-3);
      padding-inline: var(--gap-4);
    }
    svg {
      display: block;
    }
  }
</style>
