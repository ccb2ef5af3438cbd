<script lang="ts">
  import type { OwnQuestion } from '../../../../bridge/classroom'
  import { questionText as q } from '../../../i18n/questions'
  import { isProblem, parseQuestion } from './parseQuestions'

  /** Lets the teacher ask a question that was not prepared. `onask` resolves to whether it was asked. */
  let { onask }: { onask: (question: OwnQuestion) => Promise<boolean> } = $props()
  const id = $props.id()
  let question = $state('')
  let answers = $state('')
  let problem = $state('')

  async function ask(event: SubmitEvent) {
    event.preventDefault()
    const parsed = parseQuestion(question, answers)
    problem = isProblem(parsed) ? q.problem(parsed) : ''
    if (!isProblem(parsed) && (await onask(parsed))) question = answers = ''
  }
</script>

<form class="stack" onsubmit={ask} oninput={() => (problem = '')}>
  <label>{q.question} <input dir="auto" required autocomplete="off" bind:value={question} /></label>
  <label
    >{q.answers} <textarea dir="auto" rows="4" required aria-describedby={id} bind:value={answers}></textarea></label
  >
  <p {id} class="small muted">{q.answersHint}</p>
  {#if problem}<p class="error" role="alert" {@attach element => element.scrollIntoView({ block: 'nearest' })}>
      {problem}
    </p>{/if}
  <p><button class="button primary" type="submit">{q.sendOwn}</button></p>
</form>

<style>
  label {
    display: grid;
    gap: var(--gap-1);
    font-weight: 600;
  }
  .error {
    overflow-wrap: anywhere;
    scroll-margin-block: 4rem;
  }
</style>
