<script lang="ts">
  import { getAbortSignal, onDestroy, onMount, tick, untrack } from 'svelte'
  import { courseText as text } from '#app/i18n/course/screen'
  import { GLOSSARY } from '#app/i18n/learn/glossary'
  import { useApp } from '#app/session/appContext'
  import { PROTOCOLS_HREF, glossaryHref } from '../../session/navigation/learnLinks.ts'
  import { LEVELS } from '../../lab/levels/levels.ts'
  import { loadCourseProgress } from '../../session/progress/courseProgress.ts'
  import type { Lesson, Step } from './lesson.ts'
  import { savePlace } from './lessonPlace.ts'
  import { attemptsAt } from './lessonState.svelte.ts'
  import LevelLinks from './LevelLinks.svelte'
  import { nonBreaking } from '../../i18n/nonBreaking.ts'
  import { EXERCISE_PART, FIRST_HOUR_END, lessonAfter, type LessonEntry } from '../../session/progress/outline.ts'
  import Question from './Question.svelte'
  import SourceList from './SourceList.svelte'
  import TeacherNotes from './TeacherNotes.svelte'

  /** Reveals a lesson step by step: prediction, explanation, transfer question, real protocols, sources. */
  let { entry, lesson }: { entry: LessonEntry; lesson: Lesson } = $props()

  const connection = useApp().session.backend.openSim()
  onDestroy(() => connection.close())
  let workerFailure = $state<string | null>(null)
  connection.onFailure(message => (workerFailure = message))

  const attempts = untrack(() => attemptsAt(entry.slug, lesson))
  const { prediction, transfer, scene } = attempts
  const questions = $state<Record<Step, Question | undefined>>({ prediction: undefined, transfer: undefined })
  $effect(() => savePlace(entry.slug, attempts.place))
  onMount(() => void returnToPlace(getAbortSignal()))

  const next = $derived(lessonAfter(entry))
  const levels = $derived(LEVELS.filter(level => level.lesson === entry.slug))
  const done = loadCourseProgress()
  $effect(() => {
    if (transfer.evidence.isWatched) untrack(() => done.add(entry.storedName))
  })

  async function returnToPlace(signal: AbortSignal) {
    await attempts.resume(connection.api, signal)
    await tick()
    // A frame must not take the focus from its host page, or scroll it.
    const isFramed = window.parent !== window
    if (signal.aborted || isFramed || transfer.evidence.isWatched) return
    questions[transfer.outcome === null ? 'prediction' : 'transfer']?.showPlayer()
  }

  function restart() {
    prediction.clear()
    transfer.clear()
    scene.clear(connection.api)
    document.querySelector('h1')?.focus()
  }
</script>

{#if attempts.isResuming && workerFailure === null}
  <p class="muted" role="status">{text.resuming}</p>
{:else}
  <Question
    bind:this={questions.prediction}
    step="prediction"
    attempt={prediction}
    {scene}
    api={connection.api}
    {workerFailure}
  />
{/if}
{#if prediction.outcome !== null && scene.isWatched}
  <section class="prose stack wide">
    <h2>{text.why}</h2>
    {#each lesson.text.explanation as paragraph (paragraph)}<p>{nonBreaking(paragraph)}</p>{/each}
  </section>
  <details class="prose">
    <summary>{text.terms(lesson.text.terms.map(id => GLOSSARY[id].term))}</summary>
    <dl>
      {#each lesson.text.terms as id (id)}
        <div>
          <dt><a href={glossaryHref(id)}>{GLOSSARY[id].term}</a></dt>
          <dd>{nonBreaking(GLOSSARY[id].definition)}</dd>
        </div>
      {/each}
    </dl>
  </details>
  <Question bind:this={questions.transfer} step="transfer" attempt={transfer} api={connection.api} {workerFailure} />
{/if}
{#if transfer.evidence.isWatched}
  <section class="prose stack wide">
    <h2>{text.inPractice}</h2>
    <p>{nonBreaking(lesson.text.inPractice)}</p>
  </section>
  {#if lesson.text.forPapers !== undefined}
    <section class="prose stack wide">
      <h2>{text.forPapers}</h2>
      {#each lesson.text.forPapers as paragraph (paragraph)}<p>{nonBreaking(paragraph)}</p>{/each}
    </section>
  {/if}
  <section class="prose stack wide">
    <h2>{text.sources}</h2>
    <SourceList ids={lesson.text.sources} />
  </section>
{/if}
{#if done.has(entry.storedName)}
  <p class="done"><span aria-hidden="true">✓</span> {text.lessonDone(entry.label)}</p>
  {#if entry.isInFirstHour && next === undefined}<p>{text.hour.endNote}</p>{/if}
  <div class="actions">
    {#if entry.isInFirstHour && next === undefined}
      <a class="button primary" href={FIRST_HOUR_END.href}>{FIRST_HOUR_END.title}</a>
    {:else if next === undefined}
      {const { href, title } = $derived(EXERCISE_PART.exercises[0]!)}
      <a class="button primary" {href}>{text.exercise.next(title)}</a>
      <a class="button" href={PROTOCOLS_HREF}>{text.protocols}</a>
    {:else}
      <a class="button primary" href={next.href}>{text.next(next.title)}</a>
    {/if}
    {#if prediction.outcome !== null && !attempts.isResuming}
      <button class="button" type="button" onclick={restart}>
        {text.restart}
      </button>
    {/if}
  </div>
{/if}
{#if levels.length > 0}
  <section class="prose levels">
    <h2>{text.levels}</h2>
    <LevelLinks {levels} />
  </section>
{/if}
<TeacherNotes lessonText={lesson.text} minutes={entry.minutes} />

<style>
  .prose {
    padding: var(--gap-2) var(--gap-4);
  }
  .prose > p {
    max-width: 46rem;
    font-size: 1.0625rem;
    line-height: 1.6;
  }
  .levels h2 {
    color: var(--muted);
    font-size: var(--step-0);
  }
  .done {
    color: var(--good);
    font-size: var(--step-1);
    font-weight: 700;
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 22rem), 1fr));
    gap: var(--gap-3) var(--gap-5);
  }
  dl div {
    padding-inline-start: var(--gap-3);
    border-inline-start: 3px solid var(--line);
  }
  dt {
    font-weight: 700;
  }
  dd {
    color: var(--muted);
  }
  @media (max-width: 599px) {
    .prose {
      padding-inline: 0;
    }
  }
  @media print {
    .done,
    .levels {
      display: none;
    }
    details::details-content {
      content-visibility: visible;
    }
  }
</style>
