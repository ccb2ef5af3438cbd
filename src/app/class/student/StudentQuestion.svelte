<script lang="ts">
  import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
  import { partsOf } from '#shared/classroom/questionParts'
  import FailedPart from '#app/ui/FailedPart.svelte'
  import { answerText } from '#app/i18n/class/answers'
  import { answeredText, headline } from '../boardText.ts'
  import { answerFeedback } from './predictionFeedback.ts'
  import { letterOf } from '../questions/letterOf.ts'
  import QuestionDetails from '../questions/QuestionDetails.svelte'
  import type { StudentClient } from './studentClient.svelte.ts'
  import ExperimentResult from '../experiments/ExperimentResult.svelte'
  import { discardedBlocksOf } from '../experiments/resultDetails.ts'

  /** The open question on a student's page, and then the result of the question or experiment. */
  let { client, board, me, isOpen }: { client: StudentClient; board: ClassBoard; me: ClassStudent; isOpen: boolean } =
    $props()
  const question = $derived(board.question)
  /** A question with more characters, including its options, is set in smaller type to fit a phone. */
  const MAX_LARGE_LENGTH = 200
  const isLong = $derived(question !== null && [question.text, ...question.options].join('').length > MAX_LARGE_LENGTH)

  const answer = (option: number) => void client.send({ kind: 'answer', question: question!.id, option })
  /** A tap shows at once. After the question closes, only the answer that the class scores counts. */
  const chosen = $derived.by(() => {
    const candidates = isOpen ? [client.tapped, client.answer] : [client.answer]
    const toThisQuestion = candidates.find(each => each && each.question === question?.id)
    return toThisQuestion?.option ?? null
  })
  const progress = $derived.by(() => {
    if (!client.isAnswerOnItsWay) return `✓ ${answerText.yours}`
    return client.hasUnstoredInput ? answerText.notSaved : answerText.sending
  })
  const feedback = $derived(
    question?.about === null && question.counts !== null ? answerFeedback(question, chosen) : null
  )
  const dropped = $derived(board.outcome === null ? 0 : discardedBlocksOf(board.outcome, me.publicKey))
</script>

{#if isOpen && question}
  <h2 class={{ isLong }}><bdi>{partsOf(question.text).heading}</bdi></h2>
  <QuestionDetails text={question.text} />
  <ul class={['options', { isLong }]}>
    {#each question.options as option, i (i)}
      <li>
        <button
          class={['button', chosen === i && 'primary']}
          type="button"
          aria-pressed={chosen === i}
          onclick={() => answer(i)}
        >
          <span>{letterOf(i)}</span>
          <bdi>{option}</bdi>{#if chosen === i}<em>{progress}</em>{/if}
        </button>
      </li>
    {/each}
  </ul>
  <p class="small muted">{answeredText(board)}. {answerText.answersOpen(question.about !== null)}</p>
{:else}
  <h2 class={{ isLong: isLong && !board.outcome }}><bdi>{headline(board).heading}</bdi></h2>
  {#if feedback}
    <p class={{ good: feedback.isRight }} role="status"><strong>{feedback.text}</strong></p>
  {/if}
  {#if question}<QuestionDetails text={question.text} />{/if}
  {#if board.outcome}
    {#await import('../experiments/ResultExplanation.svelte') then { default: ResultExplanation }}
      <ResultExplanation outcome={board.outcome} {question} {chosen} />
    {:catch}
      <FailedPart />
    {/await}
  {/if}
  <div class="result"><ExperimentResult {board} outcome={board.outcome} {question} /></div>
  {#if dropped > 0}<p>{answerText.yourBlock(dropped)}</p>{/if}
{/if}

<style>
  h2 {
    font-size: var(--step-2);
  }
  h2,
  p,
  bdi {
    overflow-wrap: anywhere;
  }
  .good {
    color: var(--good);
  }
  .options {
    display: grid;
    gap: var(--gap-2);
  }
  .options .button {
    justify-content: start;
    width: 100%;
    min-height: 60px;
    border-radius: var(--radius);
    font-size: var(--step-1);
    text-align: start;
  }
  h2.isLong {
    font-size: var(--step-1);
  }
  .isLong .button {
    font-size: inherit;
    line-height: 1.3;
  }
  .options em {
    margin-inline-start: auto;
    font-size: var(--step-small);
    font-style: normal;
  }
  /* A phone on its side shows the answers in two columns, so that four are in sight. */
  @media (max-height: 499px) and (min-width: 560px) {
    h2 {
      font-size: var(--step-1);
    }
    .options {
      grid-template-columns: 1fr 1fr;
    }
    .options .button {
      height: 100%;
      min-height: var(--target);
      font-size: inherit;
    }
  }
  .result {
    font-size: 10px;
  }
</style>
