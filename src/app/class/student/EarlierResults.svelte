<script lang="ts">
  import type { ClassUpdate } from '#shared/classroom/classroom'
  import type { OwnLesson } from '#shared/classroom/group'
  import { partsOf } from '#shared/classroom/questionParts'
  import { earlierResultsText as text } from '#app/i18n/class/earlierResults'
  import { studentLink } from '../../apps/studentLink.ts'
  import QuestionDetails from '../questions/QuestionDetails.svelte'
  import { request } from './studentRequest.ts'

  /** Lists a student's own answers and match places, by lesson. */
  let lessons = $state.raw<OwnLesson[] | 'loading' | 'offline' | 'unknown'>('loading')

  async function load(): Promise<void> {
    lessons = 'loading'
    const reply = await request({ kind: 'own-results', token: studentLink.token() ?? '' }).catch(() => null)
    if (reply?.status === 200) lessons = (reply.body as ClassUpdate).ownResults ?? []
    else lessons = reply?.status === 403 ? 'unknown' : 'offline'
  }
  void load()

  function scoreOf({ questions }: OwnLesson): string {
    const scored = questions.filter(({ correct }) => correct !== null)
    const right = scored.filter(({ chosen, correct }) => chosen === correct)
    return scored.length === 0 ? '' : text.score(right.length, scored.length)
  }
</script>

{#if lessons === 'loading'}
  <p class="muted" role="status">{text.loading}</p>
{:else if typeof lessons === 'string'}
  <p class="caution" role="alert">{text[lessons]}</p>
  <p><button class="button" type="button" onclick={load}>{text.retry}</button></p>
{:else}
  {#each lessons as lesson, index (index)}
    <details open={index === 0}>
      <summary><strong>{text.date(lesson.startedAt)}</strong> <span class="muted">{scoreOf(lesson)}</span></summary>
      <ol class="stack wide">
        {#each lesson.questions as { chosen, correct, options, text: question }, number (number)}
          {const isRight = $derived(chosen !== null && chosen === correct)}
          <li class="stack">
            <h3><bdi>{partsOf(question).heading}</bdi></h3>
            <QuestionDetails text={question} />
            <p class={{ isRight }}>
              {#if chosen === null}{text.unanswered}{:else}{(isRight ? text.right : text.chosen)(options[chosen]!)}{/if}
              {#if correct !== null && !isRight}<span class="below">{text.correct(options[correct]!)}</span>{/if}
            </p>
          </li>
        {/each}
        {#each lesson.rounds as { rank, round, score } (round)}
          <li>{text.round(round, rank, score)}</li>
        {/each}
      </ol>
      {#if lesson.questions.length + lesson.rounds.length === 0}<p class="muted">{text.noQuestions}</p>{/if}
    </details>
  {:else}
    <p>{text.none}</p>
  {/each}
{/if}

<style>
  summary span {
    margin-inline-start: var(--gap-2);
    white-space: nowrap;
  }
  li {
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--step-0);
  }
  .isRight {
    color: var(--good);
  }
</style>
