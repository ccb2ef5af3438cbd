<script lang="ts">
  import { otherWaysText as text } from '../../i18n/room/otherWays.ts'
  import { useOtherParts } from '../otherParts.ts'
  import { TAB_HREFS } from '../../session/navigation/sections.ts'
  import { whenLoaded } from '../../session/lazyLoading.ts'

  /** The front page's ways into the rest of the page, for a visitor who has not come to play. A student's come first. */
  const { continueCourse, goToClassForm } = useOtherParts()
  const WAYS = [
    { ...text.teach, href: TAB_HREFS.teach },
    { ...text.write, href: TAB_HREFS.workbench },
    { ...text.test, href: TAB_HREFS.testnet },
    { ...text.split, href: TAB_HREFS.simulator }
  ]
</script>

<section aria-label={text.label}>
  <div class="more card stack">
    <h2>{text.learn}</h2>
    {#await whenLoaded(continueCourse()) then { default: ContinueCourse }}<ContinueCourse />{/await}
    {#await whenLoaded(goToClassForm()) then { default: GoToClassForm }}<GoToClassForm />{/await}
  </div>
  {#each WAYS as { title, about, href } (href)}
    <a {href}><strong>{title}</strong> <span class="muted">{about}</span></a>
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
      padding: var(--gap-4);
      border-bottom: 1px solid var(--line);
    }
  }
</style>
