<script lang="ts" module>
  import type { CourseEntry } from '../session/progress/outline'

  let origin: CourseEntry | null = null

  /** Names the lesson whose link the student is following. The next screen offers the way back. */
  export function leaveLesson(entry: CourseEntry | null): void {
    origin = entry
  }
</script>

<script lang="ts">
  import { backToLesson } from '#app/i18n/lab/lessonLink'

  const entry = origin
  leaveLesson(null)
</script>

{#if entry !== null}
  <a href={entry.href}><span aria-hidden="true">‹</span> {backToLesson(entry.label)}</a>
{/if}

<style>
  a {
    width: fit-content;
    padding-block: var(--gap-1);
    font-weight: 650;
  }
</style>
