<script lang="ts">
  import { tick } from 'svelte'
  import type { Snippet } from 'svelte'
  import type { ClassBoard, ExperimentName, OwnQuestion, PreparedList } from '#shared/classroom/classroom'
  import { partsOf } from '#shared/classroom/questionParts'
  import { needsVolunteer } from '#shared/classroom/readiness'
  import { classText } from '#app/i18n/class/classroom'
  import { questionText } from '#app/i18n/class/questions'
  import { simulatedText } from '#app/i18n/class/simulatedStudents'
  import { holdHeight } from '#app/ui/holdHeight'
  import QuestionDetails from '../questions/QuestionDetails.svelte'
  import { answeredText, headline, resultText } from '../boardText.ts'
  import type { SendCommand } from '../classClient.svelte.ts'
  import { presentStudents } from '../presentStudents.ts'
  import AnswerBars from '../questions/AnswerBars.svelte'

  interface Props {
    board: ClassBoard
    now: number
    /** 0 is idle, 1 collects answers, 2 runs an experiment, and 3 compares. */
    step: number
    /** Whether the teacher has chosen an experiment, whose tile then has the next step. */
    hasPicked: boolean
    prepared: PreparedList['questions']
    sendCommand: SendCommand
    onbegin: (name: ExperimentName) => void
    onask: (question: OwnQuestion) => void
    onwithdraw: (id: number) => void
    children: Snippet
  }
  /**
   * The state of the lesson on the teacher's screen, with a single button for the next step, which
   * also ends any running experiment. Between steps, it offers the next prepared question.
   */
  let { board, now, step, hasPicked, prepared, sendCommand, onbegin, onask, onwithdraw, children }: Props = $props()
  let card: HTMLElement

  /** Brings the card into view after a question or an experiment was started further down the page. */
  export async function show(): Promise<void> {
    await tick()
    card.focus({ preventScroll: true })
    card.scrollIntoView({ block: 'nearest' })
  }

  const running = $derived(board.experiment)
  const about = $derived(board.question?.about ?? null)
  const ownQuestion = $derived(step === 1 && about === null ? board.question : null)
  const unanswered = $derived(
    presentStudents(board)
      .filter(({ answered, isSimulated }) => !answered && !isSimulated)
      .map(({ name }) => name)
  )
  const offersVolunteer = $derived(
    needsVolunteer(board) && board.pupils.some(({ isSimulated, votes }) => isSimulated && votes)
  )
  /** The button for the next step. It has nothing to run while the server checks a result. */
  const nextStep = $derived.by(() => {
    const endLabel = running?.name === 'campaign' ? classText.endCampaign : classText.backToNormal
    if (running !== null) return { label: endLabel, run: () => sendCommand({ kind: 'normal' }) }
    if (board.outcome?.verdict?.state === 'checking') return { label: classText.checking, run: null }
    if (step === 1 && about !== null) return { label: classText.doIt, run: () => onbegin(about) }
    if (board.question?.counts === null)
      return {
        label: ownQuestion ? questionText.reveal : classText.compare,
        run: () => sendCommand({ kind: 'reveal' })
      }
    return step === 0 ? null : { label: classText.doneWith, run: () => sendCommand({ kind: 'clear' }) }
  })
  const nextPosition = $derived(prepared.findIndex(({ isAsked }) => !isAsked))
  const isIdle = $derived(step === 0 && !board.isOver)
  const isOwnQuestionRevealed = $derived(ownQuestion?.counts != null)
  const nextQuestion = $derived(isIdle || isOwnQuestionRevealed ? prepared[nextPosition] : undefined)
  /** The questions follow the experiments, so they lead only once the teacher has begun to ask them. */
  const isQuestionNext = $derived(
    nextQuestion !== undefined && (isOwnQuestionRevealed || (!hasPicked && nextPosition > 0))
  )
  /** Advice goes away as students arrive. The card keeps its height until the teacher takes a step. */
  const phase = $derived(String([step, board.question?.id, isOwnQuestionRevealed, board.isOver, nextPosition]))
</script>

<section
  class="card lesson stack wide"
  bind:this={card}
  tabindex="-1"
  aria-label={classText.lesson}
  {@attach holdHeight(() => phase)}
>
  {#if !ownQuestion}
    <ol class="steps">
      {#each classText.steps as name, i (name)}
        <li class={{ now: step === i + 1 }} aria-current={step === i + 1 ? 'step' : undefined}>
          <span class="mark">{i + 1}</span>
          {name}
        </li>
      {/each}
    </ol>
  {/if}
  <div class="do flow apart">
    <div role="status">
      {#if running}
        <h2>{headline(board).heading}</h2>
        {#if running.halves}
          <p>{classText.halvesVotes(running.halves, board.voters, board.needed)}</p>
        {/if}
        <p class="muted">
          {classText.left(Math.max(0, running.until - now))}.
          {#if running.obstacle}
            {classText.readiness.running}
          {:else if running.name !== 'pause'}
            {running.hasResult ? classText.hasResult : classText.noResultYet}
          {/if}
        </p>
      {:else if board.outcome}
        <h2>{resultText(board.outcome).heading}</h2>
        <p class="muted">{resultText(board.outcome).more}</p>
      {:else if board.question}
        <h2><bdi>{partsOf(board.question.text).heading}</bdi></h2>
        <QuestionDetails text={board.question.text} />
        <p class="muted">
          {answeredText(board)}.
          {#if board.question.counts === null && unanswered.length > 0 && unanswered.length < 5}
            {classText.stillThinking(unanswered)}
          {/if}
        </p>
      {:else if board.isOver}
        <h2>{classText.over}</h2>
        <p class="muted">{classText.endMore}</p>
      {:else}
        <h2>{classText.pick}</h2>
        <p class="muted">{classText.pickMore}</p>
      {/if}
    </div>
    {#if board.question && !running}
      {const { id } = $derived(board.question)}
      <button class="button" type="button" aria-label={questionText.withdraw.current} onclick={() => onwithdraw(id)}>
        {questionText.withdraw.button}
      </button>
    {/if}
    {#if nextStep !== null}
      <button
        class={['button', 'big', { primary: !isQuestionNext }]}
        type="button"
        disabled={nextStep.run === null}
        onclick={nextStep.run}
      >
        {nextStep.label}
      </button>
    {/if}
  </div>
  {#if ownQuestion?.counts}
    <div class="bars">
      <AnswerBars question={ownQuestion} correct={ownQuestion.correct ?? null} />
    </div>
  {/if}
  {#if offersVolunteer}
    <p>
      <button class="button" type="button" onclick={() => sendCommand({ kind: 'volunteer' })}>
        {simulatedText.volunteer}
      </button>
    </p>
  {/if}
  {@render children()}
  {#if nextQuestion}
    <div class="do next flow apart">
      <div>
        <p class="small muted">{questionText.prepared.next}</p>
        <p>
          <strong><bdi>{partsOf(nextQuestion.text).heading}</bdi></strong>
        </p>
      </div>
      <button class={['button', 'big', { primary: isQuestionNext }]} type="button" onclick={() => onask(nextQuestion)}>
        {questionText.prepared.askNumber(nextPosition + 1)}
      </button>
    </div>
  {/if}
</section>

<style>
  .lesson {
    align-content: start;
    outline: none;
    overflow-wrap: anywhere;
    scroll-margin-block: var(--gap-3);
  }
  .steps {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-4);
    color: var(--muted);
  }
  .steps li {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  .now {
    color: var(--text);
    font-weight: 650;
  }
  .now .mark {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  .do > div {
    flex: 1 1 18rem;
  }
  .do h2 {
    font-size: var(--step-2);
  }
  .big {
    min-height: 56px;
    padding-inline: var(--gap-5);
    font-size: var(--step-1);
  }
  .bars {
    max-width: 30rem;
    font-size: 10px;
  }
  .next {
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }
</style>
