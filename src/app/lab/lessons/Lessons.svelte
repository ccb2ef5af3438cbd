<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { lessonText } from '../../i18n/lessons'
  import type { Session } from '../../state/session.svelte'
  import { Done } from '../done.svelte'
  import { FIRST_SEED, LESSONS } from './lessons'
  import Question from './Question.svelte'

  /**
   * Shows the list of lessons or a single lesson. In a lesson, the user predicts an outcome, runs
   * the simulation, reads the explanation and answers a follow-up question with a different seed.
   */
  let { session, number }: { session: Session; number: number | null } = $props()

  const done = new Done(
    'quorumble.lessons',
    LESSONS.map(({ name }) => name)
  )
  const connection = untrack(() => (number === null ? null : session.backend.openSim()))
  onDestroy(() => connection?.close())
  const lesson = $derived(number === null ? null : LESSONS[number - 1]!)
  const words = $derived(lesson === null ? null : lessonText.lessons[lesson.name])
  /**
   * Picks the follow-up question's seed, which differs from the fixed seed of the first question.
   */
  const chance = crypto.getRandomValues(new Uint16Array(1))[0]!
  const another = $derived(lesson?.seeds ? lesson.seeds[chance % lesson.seeds.length]! : chance + FIRST_SEED + 1)
  let hasSeen = $state(false)
</script>

{#if lesson === null || words === null || connection === null || number === null}
  <h1 tabindex="-1">{lessonText.heading}</h1>
  <p class="muted">{lessonText.lead}</p>
  <ol>
    {#each LESSONS as { name }, i (name)}
      <li>
        <a class="card" href="#/lab/lesson/{i + 1}">
          <b>{i + 1}. {lessonText.lessons[name].title}</b>
          <span class="muted">{lessonText.lessons[name].question}</span>
          {#if done.has(name)}<span class="done">✓ {lessonText.done}</span>{/if}
        </a>
      </li>
    {/each}
  </ol>
{:else}
  <header class="flow apart">
    <div>
      <p class="muted small">{lessonText.lesson(number)}</p>
      <h1 tabindex="-1">{words.title}</h1>
    </div>
    <div class="actions">
      <a class="button" href="#/lab/lessons">{lessonText.all}</a>
      <button class="button" type="button" onclick={() => print()}>{lessonText.print}</button>
    </div>
  </header>
  <p class="scene">{words.scene}</p>
  <Question {connection} {lesson} seed={FIRST_SEED} isAgain={false} question={words.question} answers={words.answers} ondone={() => (hasSeen = true)} />
  {#if hasSeen}
    <section class="stack">
      <h2>{lessonText.why}</h2>
      <p class="scene">{words.why}</p>
    </section>
    <Question
      {connection}
      {lesson}
      seed={another}
      isAgain
      question={words.again}
      answers={words.againAnswers ?? words.answers}
      ondone={() => done.add(lesson.name)}
    />
    {#if done.has(lesson.name) && LESSONS[number] !== undefined}<p><a class="button primary" href="#/lab/lesson/{number + 1}">{lessonText.next}</a></p>{/if}
  {/if}
  <details class="card">
    <summary>{lessonText.notes}</summary>
    <p>{words.notes}</p>
  </details>
{/if}

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 19rem), 1fr));
    gap: var(--gap-3);
  }
  li,
  li a {
    display: grid;
  }
  li a {
    gap: var(--gap-1);
    align-content: start;
    height: 100%;
    color: var(--text);
    text-decoration: none;
  }
  li a:hover {
    border-color: var(--accent);
  }
  .done {
    color: var(--good);
    font-size: var(--step-small);
    font-weight: 700;
  }
  .scene {
    max-width: 46rem;
    font-size: var(--step-1);
  }
  @media print {
    .actions {
      display: none;
    }
  }
</style>
