<script lang="ts">
  import { courseText as text } from '#app/i18n/course/screen'
  import { levelText } from '#app/i18n/lab/levels'
  import Bar from '#app/ui/Bar.svelte'
  import ContinueCourse from '../../learn/ContinueCourse.svelte'
  import { LEVELS, levelHref, loadSolvedLevels } from '../levels/levels'
  import { loadCourseProgress, nextEntry } from './courseProgress'
  import { COURSE, EXERCISE_PART, LESSONS, minutesOf, type CourseEntry } from './outline'
  import PartEmblem from './PartEmblem.svelte'

  /** The course page: the student's progress, and every part with its lessons, levels and exercises. */
  const done = loadCourseProgress()
  const solved = loadSolvedLevels()
  const next = nextEntry(done)
  const nextLevel = LEVELS.find(({ name }) => !solved.has(name))
  const countDone = (entries: readonly CourseEntry[]) => entries.filter(({ storedName }) => done.has(storedName)).length

  const { exercises } = EXERCISE_PART
  const parts = [
    ...COURSE.map(({ lessons, ...part }) => ({
      ...part,
      extent: text.minutes(minutesOf(lessons)),
      entries: lessons.map(lesson => ({ ...lesson, levels: LEVELS.filter(level => level.lesson === lesson.slug) }))
    })),
    {
      ...EXERCISE_PART,
      name: 'exercises' as const,
      extent: text.exercise.count(exercises.length),
      entries: exercises.map(exercise => ({ ...exercise, levels: [] }))
    }
  ]
</script>

<header class="top">
  <div class="stack wide">
    <h1 tabindex="-1">{text.heading}</h1>
    <p>{text.lead(minutesOf(LESSONS))}</p>
  </div>
  <div class="card stack">
    {#if next === null}<b class="is-done">{text.complete}</b>{:else}<ContinueCourse primary />{/if}
    <Bar share={done.size / (LESSONS.length + exercises.length)} tone="good" />
    <p class="small muted">
      {text.progress(countDone(LESSONS), LESSONS.length, countDone(exercises), exercises.length)}
    </p>
    <p class="small muted flow apart">
      {levelText.progress(solved.size, LEVELS.length)}
      {#if nextLevel !== undefined}
        <a class="button" href={levelHref(nextLevel)}>
          {levelText.play(nextLevel.number)}
        </a>
      {/if}
    </p>
  </div>
</header>

{#each parts as { name, title, summary, extent, entries }, index (name)}
  <section class="card stack" aria-labelledby="part-{name}">
    <header class="part">
      <PartEmblem part={name} />
      <div>
        <p class="muted small">{text.part(index + 1)} · {extent}</p>
        <h2 id="part-{name}">{title}</h2>
        <p class="muted">{summary}</p>
      </div>
    </header>
    <ol>
      {#each entries as { href, label, title, topic, storedName, levels } (href)}
        {@const isDone = done.has(storedName)}
        <li>
          <a class={{ next: href === next?.href }} {href}>
            <span class={['label', isDone && 'is-done']}>{label}</span>
            <span>
              <b>{title}</b>
              {#if isDone}<span class="is-done small">✓&nbsp;{text.done}</span>{/if}
              <span class="below muted small">{topic}</span>
            </span>
          </a>
          {#each levels as level (level.name)}
            {@const isSolved = solved.has(level.name)}
            <a class={['level small', isSolved && 'done']} href={levelHref(level)}>
              <span class="mark" aria-hidden="true">{isSolved ? '✓' : ''}</span>
              {levelText.name(level)}
              {#if isSolved}<span class="visually-hidden">{levelText.solvedLabel}</span>{/if}
            </a>
          {/each}
        </li>
      {/each}
    </ol>
  </section>
{/each}

<style>
  .top {
    display: grid;
    align-items: center;
    gap: var(--gap-4) var(--gap-6);
  }
  .top p {
    max-width: 46rem;
  }
  .part {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 14rem), 1fr));
    gap: 0 var(--gap-2);
    margin-inline: calc(-1 * var(--gap-2));
  }
  li a {
    display: grid;
    grid-template-columns: 2.1rem minmax(0, 1fr);
    align-items: baseline;
    gap: var(--gap-2);
    min-height: var(--target);
    padding: var(--gap-2);
    border-radius: var(--radius-small);
    color: var(--text);
    line-height: 1.3;
    text-decoration: none;
  }
  li a:hover,
  .next {
    background: var(--accent-soft);
  }
  li .level {
    align-items: center;
    color: var(--accent);
    font-weight: 600;
  }
  .level:last-child {
    margin-bottom: var(--gap-2);
  }
  .mark {
    width: 1.25rem;
    height: 1.25rem;
    line-height: 1;
  }
  .label {
    color: var(--accent);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
  .is-done {
    color: var(--good);
    font-weight: 700;
  }
  @media (min-width: 900px) {
    .top {
      grid-template-columns: minmax(0, 1fr) 26rem;
    }
  }
</style>
