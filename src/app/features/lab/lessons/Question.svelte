<script lang="ts">
  import type { FlawedRuleReport, SimApi } from '../../../../bridge/api'
  import type { Connection } from '../../../../bridge/client'
  import { messageOf } from '../../../../bridge/errorMessage'
  import { formatLabLink } from '../../../../bridge/labLink'
  import { lessonText } from '../../../i18n/lessons'
  import Table from '../../../ui/Table.svelte'
  import RunComparison from '../RunComparison.svelte'
  import { simulateUntil, type ComparedRun } from '../sideBySide'
  import type { Lesson } from './lessons'

  /**
   * One question of a lesson. The user predicts an answer, and a simulation then determines the
   * correct one.
   */
  let {
    connection,
    lesson,
    seed,
    isFollowUp,
    question,
    answers,
    ondone
  }: {
    connection: Connection<SimApi>
    lesson: Lesson
    seed: number
    isFollowUp: boolean
    question: string
    answers: readonly string[]
    ondone: () => void
  } = $props()
  const id = $props.id()

  let guess = $state<number | null>(null)
  let isRunning = $state(false)
  let failure = $state<string | null>(null)
  /** The index of the answer that the simulation produced. */
  let correctAnswer = $state<number | null>(null)
  let runs = $state.raw<readonly (ComparedRun & { name: string })[]>([])
  let report = $state.raw<FlawedRuleReport | null>(null)
  let facts = $state.raw<readonly string[]>([])
  let at = $state(0)

  async function run() {
    isRunning = true
    failure = null
    try {
      correctAnswer = await (lesson.rule === null ? answerFromRuns() : answerFromRule(lesson.rule))
      if (correctAnswer !== null) ondone()
    } catch (error) {
      failure = messageOf(error)
    }
    isRunning = false
  }

  async function answerFromRuns(): Promise<number | null> {
    const experiment = lesson.buildExperiment!(seed, isFollowUp)
    const played: (ComparedRun & { name: string })[] = []
    for (const { name, script } of experiment.runs) {
      const trace = await simulateUntil(connection.api, script, experiment.until)
      if (typeof trace === 'string') {
        failure = trace
        return null
      }
      played.push({ name, script, trace })
    }
    const traces = played.map(({ trace }) => trace!)
    runs = played
    facts = experiment.facts(traces)
    return experiment.answer(traces)
  }

  async function answerFromRule({
    id: ruleId,
    failureAnswer
  }: {
    id: string
    failureAnswer: number
  }): Promise<number | null> {
    const result = await connection.api.asWritten({ asWritten: ruleId, ...(isFollowUp ? { seed } : {}) })
    if (!result.ok) {
      failure = result.message
      return null
    }
    report = result.value
    facts = [report.seen]
    // The follow-up question asks whether the flawed rule fails again, and answer 0 means yes. In
    // the `ownBlock` lesson it asks whether the chain makes progress, so the answers are reversed.
    const hasFailed = report.failed.written
    if (isFollowUp) return lesson.name === 'ownBlock' ? Number(hasFailed) : Number(!hasFailed)
    return hasFailed ? failureAnswer : answers.findIndex((_, i) => i !== failureAnswer)
  }
  const linkTo = (index: number) => `#/lab?${formatLabLink({ script: runs[index]!.script, at: 6100 }) ?? ''}`
</script>

<section class="card stack wide" aria-labelledby="{id}-question">
  <h2 id="{id}-question">{question}</h2>
  <fieldset disabled={correctAnswer !== null || isRunning}>
    <legend class="visually-hidden">{lessonText.predict}</legend>
    {#each answers as answer, i (i)}
      <label class={{ chosen: guess === i, truth: correctAnswer === i }}>
        <input type="radio" name="{id}-answer" value={i} bind:group={guess} />
        {answer}
      </label>
    {/each}
  </fieldset>
  {#if correctAnswer === null}
    <div>
      <button class="button primary" type="button" disabled={guess === null || isRunning} onclick={run}
        >{isRunning ? lessonText.running : lessonText.run}</button
      >
    </div>
  {/if}
  {#if failure !== null}<p role="alert">{lessonText.failed(failure)}</p>{/if}
  {#if correctAnswer !== null && guess !== null}
    <div class="stack" role="status">
      <h3>{lessonText.happened}</h3>
      <p>
        <b
          >{guess === correctAnswer
            ? lessonText.right
            : `${lessonText.wrong(answers[guess]!)}${answers[correctAnswer]!}.`}</b
        >
      </p>
      {#each facts as fact (fact)}<p>{fact}</p>{/each}
    </div>
    {#if runs.length > 0}
      <RunComparison runs={runs.map(each => ({ ...each, note: '' }))} {at} onseek={time => (at = time)} />
      <div class="actions">
        {#each runs as { name }, i (name)}<a class="button" href={linkTo(i)}>{lessonText.play}: {name}</a>{/each}
      </div>
    {/if}
    {#if report !== null}
      <Table label={report.seedRule} columns={[lessonText.metric, lessonText.written, lessonText.sound]}>
        {#each report.figures as { label, written, sound } (label)}<tr
            ><th scope="row">{label}</th><td>{written}</td><td>{sound}</td></tr
          >{/each}
      </Table>
    {/if}
  {/if}
</section>

<style>
  fieldset {
    display: grid;
    gap: var(--gap-2);
    justify-items: start;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    min-height: var(--target);
    padding: var(--gap-1) var(--gap-4);
    border-radius: calc(var(--target) / 2);
    background: var(--raised);
    font-weight: 600;
  }
  .chosen {
    background: var(--accent-soft);
  }
  .truth {
    box-shadow: inset 0 0 0 2.5px var(--good);
  }
  th {
    white-space: normal;
  }
</style>
