<script lang="ts">
  import { t } from '../../i18n'
  import { LAZY_COMPONENTS } from '../../shell/lazyComponents'

  /** The front page's ways into the rest of the page, for a visitor who has not come to play. */
  const text = t.now.ways
  const WAYS = [
    ['teach', '#/learn/teach'],
    ['write', '#/lab/workbench'],
    ['test', '#/testnet'],
    ['split', '#/lab']
  ] as const
</script>

<section aria-label={text.label}>
  {#each WAYS as [way, href] (way)}
    <a class="card" {href}><strong>{text[way].title}</strong> <span class="muted">{text[way].about}</span></a>
  {/each}
  <div class="more stack">
    {#await LAZY_COMPONENTS.continueCourse() then { default: ContinueCourse }}<ContinueCourse />{/await}
    {#await LAZY_COMPONENTS.classCodeForm() then { default: ClassCodeForm }}<ClassCodeForm />{/await}
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 11rem), 1fr));
    gap: var(--gap-2);
  }
  a {
    display: grid;
    align-content: start;
    gap: var(--gap-1);
    padding: var(--gap-3);
    line-height: 1.3;
    text-decoration: none;
  }
  a:hover {
    border-color: var(--accent);
  }
  span {
    font-size: 0.875rem;
  }
  .more {
    grid-column: 1 / -1;
    align-content: center;
    min-height: var(--target);
  }
  @media (min-width: 1180px) {
    section {
      grid-template: repeat(4, 1fr) auto / minmax(0, 1fr);
      gap: var(--gap-3);
    }
    a {
      align-content: center;
      padding-inline: var(--gap-4);
    }
    strong {
      font-size: var(--step-1);
    }
  }
</style>
