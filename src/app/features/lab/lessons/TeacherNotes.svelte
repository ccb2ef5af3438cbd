<script lang="ts">
  import type { LessonText } from '../../../i18n/course/lessonText'
  import { courseText } from '../../../i18n/course/screen'
  import { STEPS } from './lesson'
  import SourceList from './SourceList.svelte'

  /** Everything that a teacher needs in order to teach a lesson without running it first. */
  let { lessonText, minutes }: { lessonText: LessonText; minutes: number } = $props()

  /** The class time that the plan allows for the activity and for the discussion. */
  const [ACTIVITY_MINUTES, DISCUSSION_MINUTES] = [5, 5]
  const text = courseText.teacher
  const { teacher } = $derived(lessonText)
</script>

<details class="card">
  <summary>{text.heading}</summary>
  <dl>
    <dt>{text.goal}</dt>
    <dd>{text.goalText(teacher.goal)}</dd>
    <dt>{text.plan}</dt>
    <dd>{text.planText(minutes, ACTIVITY_MINUTES, DISCUSSION_MINUTES)}</dd>
    <dt>{text.activity}</dt>
    <dd>{teacher.activity}</dd>
    {#each STEPS as step (step)}
      {@const { setup, question, answers, expected, reason } = lessonText[step]}
      <dt>{courseText.steps[step]}</dt>
      <dd><span class="setup">{setup}</span> {question} <b>{answers[expected]}.</b> {reason}</dd>
    {/each}
    <dt>{text.misconception}</dt>
    <dd>{teacher.misconception}</dd>
    <dt>{text.discussion}</dt>
    <dd><b>{teacher.discussion[0]}</b> {teacher.discussion[1]}</dd>
    <dt>{courseText.sources}</dt>
    <dd><SourceList ids={lessonText.sources} /></dd>
  </dl>
</details>

<style>
  details {
    padding-block: var(--gap-1);
  }
  dl {
    display: grid;
    grid-template-columns: 9rem minmax(0, 1fr);
    gap: var(--gap-3);
    padding-block: var(--gap-2) var(--gap-3);
  }
  dt {
    color: var(--muted);
    font-weight: 600;
  }
  @media (max-width: 599px) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dd {
      margin-bottom: var(--gap-3);
    }
  }
  @media screen {
    .setup {
      display: none;
    }
  }
  /* A printout includes the notes only if they are open. The answers then get a page of their own. */
  @media print {
    details {
      break-before: page;
    }
    summary {
      font-size: var(--step-1);
      font-weight: 700;
      list-style: none;
    }
    details:not([open]) {
      display: none;
    }
  }
</style>
