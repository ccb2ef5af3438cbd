<script lang="ts">
  import type { AsWrittenReport, SimApi } from '../../../bridge/api'
  import type { Connection } from '../../../bridge/client'
  import { messageOf } from '../../../bridge/failure'
  import { queryOf } from '../../../bridge/labLink'
  import { lessonText } from '../../i18n/lessons'
  import Table from '../../components/Table.svelte'
  import Rows from '../Rows.svelte'
  import { playedTo, type Beside } from '../sideBySide'
  import type { Lesson } from './lessons'

  /**
   * One question of a lesson. The user predicts an answer, and a simulation then determines the
   * correct one.
   */
  let {
    connection,
    lesson,
    seed,
    isAgain,
    question,
    answers,
    ondone
  }: {
    connection: Connection<SimApi>
    lesson: Lesson
    seed: number
    isAgain: boolean
    question: string
    answers: readonly string[]
    ondone: () => void
  } = $props()
  const id = $props.id()

  let guess = $state<number | null>(null)
  let isRunning = $state(false)
  let failure = $state<string | null>(null)
  /** The index of the answer that the simulation produced. */
  let truth = $state<number | null>(null)
  let runs = $state.raw<readonly (Beside & { name: string })[]>([])
  let report = $state.raw<AsWrittenReport | null>(null)
  let facts = $state.raw<readonly string[]>([])
  let at = $state(0)

  async function run() {
    isRunning = true
    failure = null
    try {
      truth = await (lesson.rule === null ? onRuns() : onRule(lesson.rule))
      if (truth !== null) ondone()
    } catch (error) {
      failure = messageOf(error)
    }
    isRunning = false
  }

  async function onRuns(): Promise<number | null> {
    const staged = lesson.on!(seed, isAgain)
    const played: (Beside & { name: string })[] = []
    for (const { name, script } of staged.runs) {
      const trace = await playedTo(connection.api, script, staged.until)
      if (typeof trace === 'string') {
        failure = trace
        return null
      }
      played.push({ name, script, trace })
    }
    const traces = played.map(({ trace }) => trace!)
    runs = played
    facts = staged.facts(traces)
    return staged.answer(traces)
  }

  async function onRule({ id: asWritten, fails }: { id: string; fails: number }): Promise<number | null> {
    const result = await connection.api.asWritten({ asWritten, ...(isAgain ? { seed } : {}) })
    if (!result.ok) {
      failure = result.message
      return null
    }
    report = result.value
    facts = [report.seen]
    // The follow-up asks whether the rule fails again (answer 0 is yes). The `ownBlock` lesson asks
    // the opposite, whether the chain makes progress.
    const hasFailed = report.failed.written
    if (isAgain) return lesson.name === 'ownBlock' ? Number(hasFailed) : Number(!hasFailed)
    return hasFailed ? fails : answers.findIndex((_, i) => i !== fails)
  }
  const linkTo = (index: number) => `#/lab?${queryOf({ script: runs[index]!.script, at: 6100 }) ?? ''}`
</script>

<section class="card stack wide" aria-labelledby="{id}-question">
  <h2 id="{id}-question">{question}</h2>
  <fieldset disabled={truth !== null || isRunning}>
    <legend class="visually-hidden">{lessonText.predict}</legend>
    {#each answers as answer, i (i)}
      <label class={{ chosen: guess === i, truth: truth === i }}>
        <input type="radio" name="{id}-answer" value={i} bind:group={guess} />
        {answer}
      </label>
    {/each}
  </fieldset>
  {#if truth === null}
    <div>
      <button class="button primary" type="button" disabled={guess === null || isRunning} onclick={run}
        >{isRunning ? lessonText.running : lessonText.run}</button
      >
    </div>
  {/if}
  {#if failure !== null}<p role="alert">{lessonText.failed(failure)}</p>{/if}
  {#if truth !== null && guess !== null}
    <div class="stack" role="status">
      <h3>{lessonText.happened}</h3>
      <p><b>{guess === truth ? lessonText.right : `${lessonText.wrong(answers[guess]!)}${answers[truth]!}.`}</b></p>
      {#each facts as fact (fact)}<p>{fact}</p>{/each}
    </div>
    {#if runs.length > 0}
      <Rows runs={runs.map(each => ({ ...each, note: '' }))} {at} ongo={time => (at = time)} />
      <div class="actions">
        {#each runs as { name }, i (name)}<a class="button" href={linkTo(i)}>{lessonText.play}: {name}</a>{/each}
      </div>
    {/if}
    {#if report !== null}
      <Table label={report.seedRule} columns={[lessonText.figure, lessonText.written, lessonText.sound]}>
        {#each report.figures as { label, written, sound } (label)}<tr><th scope="row">{label}</th><td>{written}</td><td>{sound}</td></tr>{/each}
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
