<script lang="ts">
  import type { LessonText } from '#app/i18n/course/lessonText'
  import { courseText } from '#app/i18n/course/screen'
  import { STEPS } from './lesson.ts'
  import NotesCard from './NotesCard.svelte'
  import SourceList from './SourceList.svelte'

  /** Everything that a teacher needs in order to teach a lesson without running it first. */
  let { lessonText, minutes }: { lessonText: LessonText; minutes: number } = $props()

  /** The class time that the plan allows for the activity and for the discussion. */
  const [ACTIVITY_MINUTES, DISCUSSION_MINUTES] = [5, 5]
  const text = courseText.teacher
  const { teacher } = $derived(lessonText)
</script>

<NotesCard>
  <dt>{text.goal}</dt>
  <dd>{text.goalText(teacher.goal)}</dd>
  <dt>{text.plan}</dt>
  <dd>{text.planText(minutes, ACTIVITY_MINUTES, DISCUSSION_MINUTES)}</dd>
  <dt>{text.activity}</dt>
  <dd>{teacher.activity}</dd>
  {#each STEPS as step (step)}
    {const { setup, question, answers, expected, reason } = $derived(lessonText[step])}
    <dt>{courseText.steps[step]}</dt>
    <dd><span class="setup">{setup}</span> {question} <b>{answers[expected]}.</b> {reason}</dd>
  {/each}
  <dt>{text.misconception}</dt>
  <dd>{teacher.misconception}</dd>
  <dt>{text.discussion}</dt>
  <dd><b>{teacher.discussion[0]}</b> {teacher.discussion[1]}</dd>
  <dt>{courseText.sources}</dt>
  <dd><SourceList ids={lessonText.sources} /></dd>
</NotesCard>

<style>
  @media screen {
    .setup {
      display: none;
    }
  }
</style>
