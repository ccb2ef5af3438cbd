<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { exerciseOptions, type Exercise } from '#shared/workbench/exercises'
  import type { CheckResult } from '#shared/workbench/workbench'
  import { exerciseTexts } from '#app/i18n/course/exercises'
  import { courseText } from '#app/i18n/course/screen'
  import { workbenchText } from '#app/i18n/lab/workbench'
  import { loadCourseProgress } from '../../session/progress/courseProgress.ts'
  import NotesCard from '../lessons/NotesCard.svelte'
  import { EXERCISE_PART } from '../../session/progress/outline.ts'
  import SourceList from '../lessons/SourceList.svelte'
  import Workbench from '../../workbench/Workbench.svelte'
  import CodeText from '../../ui/CodeText.svelte'
  import { solutionCode, starterCode } from './exerciseCode.ts'
  import ExerciseHelp from './ExerciseHelp.svelte'

  /** One exercise: its task, the workbench that judges it, and the way to the next. */
  let props: { exercise: Exercise } = $props()

  const exercise = untrack(() => props.exercise)
  const { id, settings, attacks, runs } = exercise
  const text = courseText.exercise
  const { task, hints, closing, mistake, discussion, sources } = exerciseTexts[id]
  const index = EXERCISE_PART.exercises.findIndex(entry => entry.id === id)
  const entry = EXERCISE_PART.exercises[index]!
  const next = EXERCISE_PART.exercises[index + 1]
  const done = loadCourseProgress()

  let hasJustPassed = $state(false)
  let verdict = $state<HTMLElement>()

  async function judge({ violation, error }: CheckResult, _source: string, isLinked: boolean) {
    hasJustPassed = violation === null && error === null && !isLinked
    if (!hasJustPassed) return
    done.add(entry.storedName)
    await tick()
    verdict?.scrollIntoView({ block: 'nearest' })
  }
</script>

<header class="flow apart">
  <div>
    <p class="muted small">{text.place(entry.label, EXERCISE_PART.title)}</p>
    <h1 tabindex="-1">{entry.title}</h1>
  </div>
  <div class="actions">
    <a class="button" href="#/learn">{courseText.all}</a>
    {#if next !== undefined && !done.has(entry.storedName)}<a class="button" href={next.href}>{text.skip}</a>{/if}
  </div>
</header>

<section class="card stack wide" aria-label={text.task}>
  <div class="task">
    <p><CodeText text={task[0]} /></p>
    <p><b>{text.task}.</b> <CodeText text={task[1]} /></p>
  </div>
  <ExerciseHelp {hints} solution={solutionCode(id)}>
    {text.rules(
      settings.nodes,
      attacks.map(attack => workbenchText.attacks[attack].noun),
      runs
    )}
  </ExerciseHelp>
</section>

{#if done.has(entry.storedName)}
  <section class="card verdict flow apart" bind:this={verdict}>
    <p role="status"><b>✓ {hasJustPassed ? text.passed : text.passedEarlier}</b> {closing}</p>
    {#if next === undefined}
      <a class="button primary" href="#/lab/workbench">{text.workbench}</a>
    {:else}
      <a class="button primary" href={next.href}>{text.next(next.title)}</a>
    {/if}
  </section>
{/if}

<Workbench
  draftKey="exercise/{id}"
  original={starterCode(exercise)}
  options={exerciseOptions(exercise)}
  onresult={judge}
/>

<NotesCard>
  <dt>{courseText.teacher.misconception}</dt>
  <dd><CodeText text={mistake} /></dd>
  <dt>{courseText.teacher.discussion}</dt>
  <dd><b>{discussion[0]}</b> {discussion[1]}</dd>
  <dt>{courseText.sources}</dt>
  <dd><SourceList ids={sources} /></dd>
</NotesCard>

<style>
  .task {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: var(--gap-3) var(--gap-6);
  }
  .verdict {
    border-color: var(--good);
    scroll-margin: var(--gap-6);
  }
  .verdict p {
    flex: 1 1 24rem;
  }
  .verdict b {
    color: var(--good);
  }
</style>
