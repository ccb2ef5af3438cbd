<script lang="ts" module>
  import type { CourseEntry } from '../session/progress/outline.ts'

  let origin: CourseEntry | null = null

  /** Names the lesson whose link the student is following. The next screen offers the way back. */
  export function leaveLesson(entry: CourseEntry | null): void {
    origin = entry
  }
</script>

<script lang="ts">
  import { commonText } from '../i18n/index.ts'
  import { backTo, backToLesson } from '../i18n/lab/lessonLink.ts'
  import { useApp } from '../session/appContext.ts'
  import { SECTIONS } from '../session/navigation/sections.ts'

  /** Leads back to the lesson that linked here, or from a term to the screen outside Learn that uses it. */
  const { router } = useApp()
  const entry = origin
  leaveLesson(null)

  const termOrigin = $derived.by(() => {
    const { route, origin: from } = router
    if (route.screen !== 'learn' || route.entry === null || from === null) return null
    const section = SECTIONS.find(({ tabs }) => tabs.includes(from.tab))
    return section === undefined || section.name === 'learn' ? null : from
  })
</script>

{#if entry !== null}
  <a href={entry.href}><span aria-hidden="true">‹</span> {backToLesson(entry.label)}</a>
{:else if termOrigin !== null}
  <button class="link" type="button" onclick={() => history.go(-termOrigin.steps)}>
    <span aria-hidden="true">‹</span> {backTo(commonText.nav.tabs[termOrigin.tab])}
  </button>
{/if}

<style>
  a,
  button {
    width: fit-content;
    padding-block: var(--gap-1);
    font-weight: 650;
  }
</style>
