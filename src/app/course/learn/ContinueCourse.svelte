<script lang="ts">
  import { outlineText as text } from '../../i18n/course/outline.ts'
  import { latestLesson, loadCourseProgress, nextEntry } from '../../session/progress/courseProgress.ts'

  /** A link to the next lesson or exercise, or to the course page if all are done. */
  let { primary = false }: { primary?: boolean } = $props()

  const done = loadCourseProgress()
  const next = nextEntry(done)
  const isNew = done.size === 0 && latestLesson() === undefined
</script>

<a class={['button', { primary }]} href={next?.href ?? '#/learn'}>
  {next === null ? text.review : isNew ? text.start : text.resume(next.label, next.title)}
</a>
