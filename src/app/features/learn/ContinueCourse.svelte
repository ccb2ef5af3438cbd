<script lang="ts">
  import { outlineText as text } from '../../i18n/course/outline'
  import { loadCourseProgress, nextEntry } from '../lab/lessons/courseProgress'

  /** A link to the first lesson or exercise that is not done, or to the course page if all are. */
  let { primary = false }: { primary?: boolean } = $props()

  const done = loadCourseProgress()
  const next = nextEntry(done)
</script>

<a class={['button', { primary }]} href={next?.href ?? '#/learn'}
  >{next === null ? text.review : done.size === 0 ? text.start : text.resume(next.label, next.title)}</a
>
