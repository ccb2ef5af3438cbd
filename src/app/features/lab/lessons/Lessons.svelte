<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { embedText } from '../../../i18n/embed'
  import { lessonText } from '../../../i18n/lessons'
  import type { Session } from '../../../session/session.svelte'
  import EmbedButton from '../embedding/EmbedButton.svelte'
  import { Progress } from '../progress.svelte'
  import { FIRST_SEED, LESSONS } from './lessons'
  import Question from './Question.svelte'

  /**
   * Shows the list of lessons or a single lesson. In a lesson, the user predicts an outcome, runs
   * the simulation, reads the explanation and answers a follow-up question with a different seed.
   */
  let { session, number }: { session: Session; number: number | null } = $props()

  const done = new Progress(
    'quorumble.lessons',
    LESSONS.map(({ name }) => name)
  )
  const connection = untrack(() => (number === null ? null : session.backend.openSim()))
  onDestroy(() => connection?.close())
  const lesson = $derived(number === null ? null : LESSONS[number - 1]!)
  const content = $derived(lesson === null ? null : lessonText.lessons[lesson.name])
  /**
   * Picks the follow-up question's seed, which differs from the fixed seed of the first question.
   */
  const random = crypto.getRandomValues(new Uint16Array(1))[0]!
  const followUpSeed = $derived(lesson?.seeds ? lesson.seeds[random % lesson.seeds.length]! : random + FIRST_SEED + 1)
  let hasFirstResult = $state(false)
</script>

{#if lesson === null || content === null || connection === null || number === null}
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
      <h1 tabindex="-1">{content.title}</h1>
    </div>
    <div class="actions">
      <a class="button" href="#/lab/lessons">{lessonText.all}</a>
      <button class="button" type="button" onclick={() => print()}>{lessonText.print}</button>
      <EmbedButton hash="#/lab/lesson/{number}" title={embedText.lessonTitle(content.title)} />
    </div>
  </header>
  <p class="scene">{content.scene}</p>
  <Question
    {connection}
    {lesson}
    seed={FIRST_SEED}
    isFollowUp={false}
    question={content.question}
    answers={content.answers}
    ondone={() => (hasFirstResult = true)}
  />
  {#if hasFirstResult}
    <section class="stack">
      <h2>{lessonText.why}</h2>
      <p class="scene">{content.why}</p>
    </section>
    <Question
      {connection}
      {lesson}
      seed={followUpSeed}
      isFollowUp
      question={content.again}
      answers={content.againAnswers ?? content.answers}
      ondone={() => done.add(lesson.name)}
    />
    {#if done.has(lesson.name) && LESSONS[number] !== undefined}<p>
        <a class="button primary" href="#/lab/lesson/{number + 1}">{lessonText.next}</a>
      </p>{/if}
  {/if}
  <details class="card">
    <summary>{lessonText.notes}</summary>
    <p>{content.notes}</p>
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
