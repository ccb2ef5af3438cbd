<script lang="ts">
  import { learnText } from '../../i18n/learn/learn.ts'
  import { lessonEntry, type LessonSlug } from '../../session/progress/outline.ts'

  /** A link to a lesson of the course, with its number and title. */
  let { slug }: { slug: LessonSlug } = $props()
  const { href, label, title } = $derived(lessonEntry(slug))
</script>

<a {href}>{learnText.lesson(label, title)}</a>

<style>
  a {
    display: inline-block;
    min-height: 24px;
  }
</style>
