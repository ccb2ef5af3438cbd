<script lang="ts">
  import { courseText as text } from '../../../i18n/course/screen'
  import Bar from '../../../ui/Bar.svelte'
  import { GLOSSARY_HREF, PROTOCOLS_HREF, SYLLABUS_HREF } from '../../learn/learnLinks'
  import { loadCourseProgress } from './lessonState.svelte'
  import { COURSE, EXERCISE_PART, LESSONS, lessonHref, type LessonEntry } from './outline'
  import PartEmblem from './PartEmblem.svelte'

  /** Lists the course's parts, lessons and exercises, with the student's progress. */
  const done = loadCourseProgress()
  const minutesOf = (lessons: readonly LessonEntry[]) => lessons.reduce((sum, { minutes }) => sum + minutes, 0)
  const countDone = (entries: readonly { storedName: string }[]) =>
    entries.filter(({ storedName }) => done.has(storedName)).length

  const { exercises } = EXERCISE_PART
  const parts = [
    ...COURSE.map(({ lessons, ...part }) => ({
      ...part,
      extent: text.minutes(minutesOf(lessons)),
      entries: lessons.map(lesson => ({
        ...lesson,
        href: lessonHref(lesson.slug),
        extent: text.minutes(lesson.minutes)
      }))
    })),
    {
      ...EXERCISE_PART,
      name: 'exercises' as const,
      extent: text.exercise.count(exercises.length),
      entries: exercises.map(exercise => ({ ...exercise, extent: '' }))
    }
  ]
  const all = parts.flatMap<(typeof parts)[number]['entries'][number]>(({ entries }) => entries)
  const next = all.find(({ storedName }) => !done.has(storedName))
</script>

<header class="stack wide">
  <h1 tabindex="-1">{text.heading}</h1>
  <p class="lead">{text.lead(LESSONS.length, minutesOf(LESSONS))}</p>
  <div class="flow">
    {#if next !== undefined}<a class="button primary" href={next.href}
        >{done.size === 0 ? text.start : text.resume(next.label, next.title)}</a
      >{/if}
    <a class="button" href={GLOSSARY_HREF}>{text.glossary}</a>
    <a class="button" href={PROTOCOLS_HREF}>{text.protocols}</a>
    <a class="button" href={SYLLABUS_HREF}>{text.syllabus}</a>
  </div>
  {#if done.size > 0}
    <p class="progress small muted">
      <Bar share={done.size / all.length} tone="good" />{text.progress(
        countDone(LESSONS),
        LESSONS.length,
        countDone(exercises),
        exercises.length
      )}
    </p>
  {/if}
</header>

<div class="parts">
  {#each parts as { name, title, summary, extent, entries }, index (name)}
    <section class="card stack" class:exercises={name === 'exercises'} aria-labelledby="part-{name}">
      <header class="part">
        <PartEmblem part={name} />
        <div>
          <p class="muted small">{text.part(index + 1)} · {extent}</p>
          <h2 id="part-{name}">{title}</h2>
        </div>
      </header>
      <p class="muted">{summary}</p>
      <ol>
        {#each entries as entry (entry.href)}
          {@const isDone = done.has(entry.storedName)}
          <li>
            <a href={entry.href}>
              <span class={['label', isDone && 'is-done']}>{entry.label}</span>
              <span><b>{entry.title}</b><span class="below muted small">{entry.topic}</span></span>
              {#if isDone}<span class="state is-done small">✓ {text.done}</span>
              {:else}<span class="state muted small">{entry.extent}</span>{/if}
            </a>
          </li>
        {/each}
      </ol>
    </section>
  {/each}
</div>

<style>
  .lead {
    max-width: 46rem;
    font-size: var(--step-1);
  }
  .progress {
    display: grid;
    grid-template-columns: minmax(0, 14rem) auto;
    align-items: center;
    justify-content: start;
    gap: var(--gap-3);
  }
  .parts {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 23rem), 1fr));
    gap: var(--gap-4);
    margin-top: var(--gap-2);
  }
  section {
    align-content: start;
  }
  .exercises {
    grid-column: 1 / -1;
  }
  .exercises ol {
    columns: 21rem;
    column-gap: var(--gap-6);
  }
  li {
    break-inside: avoid;
  }
  .part {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
  }
  li a {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: baseline;
    gap: var(--gap-3);
    margin-inline: calc(-1 * var(--gap-2));
    padding: var(--gap-2);
    border-radius: var(--radius-small);
    color: var(--text);
    line-height: 1.3;
    text-decoration: none;
  }
  li a:hover {
    background: var(--accent-soft);
  }
  .label {
    color: var(--accent);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
  .state {
    white-space: nowrap;
  }
  .is-done {
    color: var(--good);
    font-weight: 700;
  }
</style>
