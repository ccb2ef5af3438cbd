<script lang="ts">
  import { tick } from 'svelte'
  import type { SimApi } from '#shared/api'
  import { courseText as text } from '#app/i18n/course/screen'
  import type { Step } from './lesson.ts'
  import { nonBreaking } from '../../i18n/nonBreaking.ts'
  import type { Attempt, SceneState } from './lessonState.svelte.ts'
  import LessonScene from './scenes/LessonScene.svelte'
  import StoryPlayer from './scenes/StoryPlayer.svelte'

  /**
   * One question of a lesson. The student chooses an answer, and a simulation then checks it. The
   * verdict waits until the student has watched the run: the scene, or else the question's own evidence.
   */
  let {
    step,
    attempt,
    scene,
    api,
    workerFailure
  }: { step: Step; attempt: Attempt; scene?: SceneState | undefined; api: SimApi; workerFailure: string | null } =
    $props()
  const id = $props.id()

  let isRunning = $state(false)
  let runFailure = $state<string | null>(null)
  let needsAnswer = $state(false)
  let resultHeading = $state<HTMLElement>()
  const { setup, question, answers, reason, moment } = $derived(attempt.text)
  let player = $state<{ focus(): void }>()
  const hasRun = $derived(attempt.outcome !== null)
  const outcome = $derived((scene ?? attempt.evidence).isWatched ? attempt.outcome : null)
  const failure = $derived((scene === undefined ? workerFailure : null) ?? runFailure)

  /**
   * Handles the button's click, which the Enter key also causes. A sandboxed frame without
   * `allow-forms` never fires the form's submit event.
   */
  async function run(event: MouseEvent) {
    event.preventDefault()
    needsAnswer = attempt.guess === null
    if (needsAnswer || isRunning) return
    isRunning = true
    runFailure = null
    if (scene?.isCurrent === false) await scene.load(api, scene.option)
    if (scene?.isCurrent !== false) runFailure = await attempt.run(api)
    isRunning = false
    if (!hasRun) return
    scene?.start()
    // The button disappears, so the focus moves on.
    await tick()
    showPlayer()
  }

  /** Brings the run's picture and buttons into view, if there is a run. */
  export function showPlayer() {
    player?.focus()
  }

  function showResult() {
    resultHeading?.focus({ preventScroll: true })
    resultHeading?.parentElement!.scrollIntoView({ block: 'nearest' })
  }
</script>

<section class={['card stack wide', { hasScene: scene }]} aria-labelledby="{id}-question">
  <p class="step small">{text.steps[step]}</p>
  {#if scene !== undefined}
    <div class="stage">
      <LessonScene bind:this={player} {scene} {api} {workerFailure} isLocked={!hasRun} onend={showResult} />
    </div>
  {/if}
  <p class="setup">{nonBreaking(setup)}</p>
  <h2 id="{id}-question">{question}</h2>
  <form class="stack wide">
    <fieldset aria-labelledby="{id}-question" disabled={hasRun || isRunning}>
      {#each Object.entries(answers) as [key, answer] (key)}
        {const isChosen = $derived(attempt.guess === key)}
        {const isTrue = $derived(outcome?.answer === key)}
        <label class={{ chosen: isChosen, true: isTrue, false: outcome !== null && isChosen && !isTrue }}>
          <input type="radio" name="{id}-answer" value={key} bind:group={attempt.guess} />
          <span>{answer}</span>
          {#if isTrue}
            <span class="tag small">✓ {text.marks.correct}</span>
          {:else if outcome !== null && isChosen}
            <span class="tag small">✕ {text.marks.yours}</span>
          {/if}
        </label>
      {/each}
    </fieldset>
    {#if !hasRun}
      <div class="flow">
        <button class="button primary" aria-disabled={isRunning} onclick={run}>
          {isRunning ? text.running : text.run}
        </button>
        {#if isRunning && failure === null}<progress aria-label={text.running}></progress>{/if}
        {#if needsAnswer && attempt.guess === null}<p class="error" role="alert">{text.chooseFirst}</p>{/if}
      </div>
      {#if failure !== null}<p class="caution" role="alert">{text.failed(failure)}</p>{/if}
    {/if}
  </form>
  {#if attempt.evidence.story !== null}
    <StoryPlayer
      bind:this={player}
      story={attempt.evidence.story}
      bind:index={attempt.evidence.index}
      onend={showResult}
    />
  {/if}
  {#if outcome !== null}
    <div class="result stack wide">
      <h3 tabindex="-1" bind:this={resultHeading} aria-describedby="{id}-verdict">{text.happened}</h3>
      <p id="{id}-verdict" class="setup">
        <b>{attempt.isCorrect ? text.right : `${text.wrong} ${text.correctAnswer(answers[outcome.answer!]!)}`}</b>
        {nonBreaking(reason)}
      </p>
      {#if outcome.facts.length > 0}
        <ul class="muted stack">
          {#each outcome.facts as fact (fact)}<li>{nonBreaking(fact)}</li>{/each}
        </ul>
      {/if}
      {#if attempt.evidence.story !== null}
        <p><a class="moment" href={attempt.evidence.story.href}>{moment}</a></p>
      {/if}
    </div>
  {/if}
</section>

<style>
  .step {
    color: var(--accent);
    font-weight: 700;
    letter-spacing: 0.04em;
    text-transform: uppercase;
  }
  .setup {
    max-width: 46rem;
    font-size: 1.0625rem;
    line-height: 1.6;
  }
  h2 {
    max-width: 46rem;
    text-wrap: pretty;
  }
  fieldset {
    display: grid;
    gap: var(--gap-2);
    max-width: 46rem;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    min-height: var(--target);
    padding: var(--gap-2) var(--gap-3);
    border: 2px solid transparent;
    border-radius: var(--radius-small);
    background: var(--raised);
    font-weight: 550;
    line-height: 1.3;
  }
  fieldset:enabled label {
    cursor: pointer;
  }
  .chosen {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .true {
    --verdict: var(--good);
    background: var(--card);
  }
  .false {
    --verdict: var(--bad);
    background: var(--bad-soft);
  }
  .true,
  .false {
    border-color: var(--verdict);
  }
  .tag {
    margin-inline-start: auto;
    color: var(--verdict);
    font-weight: 700;
    text-align: end;
  }
  ul {
    gap: var(--gap-1);
    line-height: 1.35;
  }
  progress {
    accent-color: var(--accent);
  }
  .result {
    margin-top: var(--gap-2);
    padding-top: var(--gap-4);
    border-top: 1px solid var(--line);
    scroll-margin-bottom: var(--bottom-bar);
  }
  h3:focus-visible {
    outline: none;
  }
  @media screen and (min-width: 760px) and (min-height: 521px) {
    .hasScene {
      display: grid;
      grid-template: repeat(4, auto) 1fr / minmax(0, 1fr) minmax(0, 1fr);
      column-gap: var(--gap-5);
    }
    .result {
      align-self: start;
    }
    .stage {
      grid-area: 1 / 2 / -1;
    }
  }
  @media print {
    /* A frame cannot be split across pages, and a question stays with its answers. */
    section {
      display: block;
      padding: var(--gap-2) var(--gap-4);
      border: 0;
    }
    section > * + * {
      margin-top: var(--gap-2);
    }
    .step,
    section > .setup {
      break-inside: avoid;
      break-after: avoid;
    }
    label {
      min-height: 0;
      padding-block: var(--gap-1);
      background: none;
    }
  }
</style>
