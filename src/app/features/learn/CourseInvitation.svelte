<script lang="ts">
  import { learnText } from '../../i18n/learn'
  import { useApp } from '../../shell/appContext'
  import { COURSE, EXERCISE_PART, LESSONS, lessonHref } from '../lab/lessons/outline'

  /** Leads a newcomer from the Learn screen to the course. */
  const { session } = useApp()
  const text = learnText.course
  const parts = [
    ...COURSE.map(part => ({ ...part, href: lessonHref(part.lessons[0]!.slug) })),
    { ...EXERCISE_PART, href: EXERCISE_PART.exercises[0]!.href }
  ]
</script>

<section class="card course" aria-labelledby="learn-course">
  <div class="stack wide">
    <h2 id="learn-course">{text.heading}</h2>
    <p>{text.intro(LESSONS.length)}</p>
    <p class="actions">
      <a class="button primary" href={lessonHref(LESSONS[0]!.slug)}>{text.start}</a>
      <a class="button" href="#/lab/lessons">{text.all}</a>
    </p>
    <p class="small muted">
      {text.orAgent}
      <a href="#/agent" onclick={() => session.settings.change({ guided: true })}>{learnText.guide}</a>
    </p>
  </div>
  <ol>
    {#each parts as { title, summary, href }, index (href)}
      <li>
        <span class="mark" aria-hidden="true">{index + 1}</span>
        <span>
          <a {href}>{title}</a>
          <span class="below small muted">{summary}</span>
        </span>
      </li>
    {/each}
  </ol>
</section>

<style>
  .course {
    display: grid;
    gap: var(--gap-5) var(--gap-6);
    align-items: center;
    border-color: var(--accent);
  }
  h2 {
    font-size: var(--step-2);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: var(--gap-3) var(--gap-5);
  }
  li {
    display: flex;
    gap: var(--gap-3);
  }
  li a {
    font-weight: 600;
  }
  @media (min-width: 900px) {
    .course {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1.3fr);
      padding: var(--gap-5);
    }
  }
</style>
