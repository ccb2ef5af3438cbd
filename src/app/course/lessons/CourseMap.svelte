<script lang="ts">
  import { courseText as text } from '#app/i18n/course/screen'
  import { levelText } from '#app/i18n/lab/levels'
  import Bar from '#app/ui/Bar.svelte'
  import ContinueCourse from '../learn/ContinueCourse.svelte'
  import { LEVELS, levelHref, loadSolvedLevels } from '../../lab/levels/levels.ts'
  import {
    hasEndedFirstHour,
    latestLesson,
    loadCourseProgress,
    nextEntry
  } from '../../session/progress/courseProgress.ts'
  import EntryLink from './EntryLink.svelte'
  import LevelLinks from './LevelLinks.svelte'
  import {
    COURSE,
    EXERCISE_PART,
    FIRST_HOUR,
    FIRST_HOUR_END,
    LESSONS,
    minutesOf,
    type CourseEntry
  } from '../../session/progress/outline.ts'
  import PartEmblem from './PartEmblem.svelte'

  /** The course page. It leads with the first hour, except at the address that lists every lesson's levels. */
  let { listsLevels = false }: { listsLevels?: boolean } = $props()

  const done = loadCourseProgress()
  const solved = loadSolvedLevels()
  const next = nextEntry(done)
  const isInFirstHour =
    [...FIRST_HOUR, FIRST_HOUR_END].some(step => step === next) && latestLesson()?.isInFirstHour !== false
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

<header class="stack wide">
  <h1 tabindex="-1">{text.heading}</h1>
  <p>{text.lead}</p>
  <div class="flow">
    {#if next === null}<b class="is-done">{text.complete}</b>{:else}<ContinueCourse primary />{/if}
  </div>
</header>

{#if !listsLevels}
  <section class="card stack" aria-labelledby="first-hour">
    <h2 id="first-hour">{text.hour.heading}</h2>
    <ol class="hour">
      {#each FIRST_HOUR as { href, title, topic, storedName }, index (href)}
        <li>
          <EntryLink
            {href}
            label={String(index + 1)}
            {title}
            {topic}
            isDone={done.has(storedName)}
            isNext={href === next?.href}
          />
        </li>
      {/each}
      <li>
        <EntryLink
          href={FIRST_HOUR_END.href}
          label="★"
          title={FIRST_HOUR_END.title}
          topic={text.hour.endTopic}
          isDone={hasEndedFirstHour()}
          isNext={next === FIRST_HOUR_END}
        />
      </li>
    </ol>
  </section>
{/if}

<details open={listsLevels || !isInFirstHour}>
  <summary>{text.whole(LESSONS.length, exercises.length)}</summary>
  <div class="stack far">
    <div class="card stack">
      <Bar share={done.size / (LESSONS.length + exercises.length)} tone="good" />
      <p class="small muted">
        {text.progress(countDone(LESSONS), LESSONS.length, countDone(exercises), exercises.length)}
        {text.extent(minutesOf(LESSONS))}
      </p>
      <p class="small muted flow apart">
        <a href="#/lab/levels">{levelText.progress(solved.size, LEVELS.length)}</a>
        {#if nextLevel !== undefined}
          <a class="button" href={levelHref(nextLevel)}>
            {levelText.play(nextLevel.number)}
          </a>
        {/if}
      </p>
    </div>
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
            <li>
              <EntryLink {href} {label} {title} {topic} isDone={done.has(storedName)} isNext={href === next?.href} />
              {#if listsLevels}<LevelLinks {levels} />{/if}
            </li>
          {/each}
        </ol>
      </section>
    {/each}
  </div>
</details>

<style>
  header > p {
    max-width: 46rem;
  }
  summary {
    font-size: var(--step-1);
    font-weight: 700;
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
  .hour {
    grid-template-columns: minmax(0, 40rem);
  }
  .is-done {
    color: var(--good);
  }
</style>
