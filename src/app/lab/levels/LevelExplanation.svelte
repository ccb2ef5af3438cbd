<script lang="ts">
  import { formatLabLink } from '#shared/lab/labLink'
  import { commonText } from '#app/i18n'
  import { GLOSSARY } from '#app/i18n/learn/glossary'
  import { levelText } from '#app/i18n/lab/levels'
  import { glossaryHref } from '../../session/navigation/learnLinks.ts'
  import { lessonEntry, lessonHref } from '../../session/progress/outline.ts'
  import { isPhone } from '../phoneLayout.ts'
  import type { Success } from './checks/attempt.ts'
  import type { LevelRun } from './levelRun.svelte.ts'
  import { LEVELS, levelHref } from './levels.ts'
  import { countMoves } from './moves.ts'

  /**
   * Explains a solved level: what happened in this run and why, whether the prediction was right,
   * and where to learn more.
   */
  let { run, success }: { run: LevelRun; success: Success } = $props()

  let isFolded = $state(false)
  const { level, guess } = $derived(run)
  const prediction = $derived(levelText.predictions[level.name])
  const next = $derived(LEVELS[level.number])
  const lesson = $derived(lessonEntry(level.lesson))
  const fewestMoves = $derived(countMoves(level, { ...level.script, ...level.solution.script }))
  /** A prediction about rules concerns the level's original run, which the user has replaced. */
  const originalRun = $derived(
    level.task === 'rules' ? `#/lab?${formatLabLink({ script: level.script, at: level.at })}` : null
  )

  /** On a phone the panel covers the bottom of the screen, so the diagram moves above it. */
  function uncoverDiagram() {
    if (isPhone.current) document.querySelector('.stage')?.scrollIntoView({ block: 'end' })
  }
</script>

{#if isFolded}
  <button class="button unfold" type="button" onclick={() => (isFolded = false)}>{levelText.explain}</button>
{:else}
  <section class="level-panel" aria-labelledby="level-result" {@attach uncoverDiagram}>
    <div class="flow apart">
      <p class={['eyebrow', !run.isRevealed && 'solved']}>{run.isRevealed ? levelText.solution : levelText.solved}</p>
      <button class="button plain icon" type="button" onclick={() => (isFolded = true)} aria-label={commonText.close}>
        ✕
      </button>
    </div>
    <h2 id="level-result">{success.text}</h2>
    <p>
      {success.why}
      {#if run.moves > fewestMoves}{levelText.best(fewestMoves)}{/if}
      {#if prediction === undefined || originalRun !== null}{@render moment()}{/if}
    </p>
    {#if prediction !== undefined && guess !== null && level.prediction !== null}
      <p class="prediction">
        <b>{levelText.predicted}</b>
        {prediction.answers[guess]}.
        <b>{guess === level.prediction ? levelText.right : levelText.wrong(prediction.answers[level.prediction]!)}</b>
        {prediction.reason}
        {#if originalRun === null}{@render moment()}{:else}<a href={originalRun}>{levelText.showProposals}</a>{/if}
      </p>
    {/if}
    <p class="small muted">
      {levelText.terms}
      {#each level.terms as id, i (id)}{i > 0 ? ', ' : ''}<a href={glossaryHref(id)}>{GLOSSARY[id].term}</a>{/each}.
      {levelText.lesson(lesson.label)}
      <a href={lessonHref(lesson.slug)}>{lesson.title}</a>
    </p>
    <div class="onward">
      {#if next === undefined}
        <a class="button primary" href="#/learn">{levelText.course}</a>
      {:else}
        <a class="button primary" href={levelHref(next)}>{levelText.next(levelText.levels[next.name].title)}</a>
      {/if}
    </div>
  </section>
{/if}

{#snippet moment()}
  <button class="link" type="button" onclick={() => run.show(success.at)}>{levelText.show}</button>
{/snippet}

<style>
  .level-panel .solved {
    color: var(--good);
    font-size: var(--step-1);
  }
  .apart {
    margin-block: calc(-1 * var(--gap-1)) calc(-1 * var(--gap-3));
  }
  .prediction {
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius);
    background: var(--accent-soft);
  }
  /* A long explanation scrolls behind this row. The shadow covers the panel's bottom padding. */
  .onward {
    position: sticky;
    bottom: 0;
    display: grid;
    justify-items: start;
    padding-top: var(--gap-1);
    background: var(--ground);
    box-shadow: 0 var(--gap-4) var(--ground);
  }
  .unfold {
    position: absolute;
    inset: 0 0 auto auto;
    z-index: 2;
  }
  @media (max-width: 719px) {
    .onward {
      justify-items: stretch;
      background: var(--card);
      box-shadow: 0 var(--gap-4) var(--card);
    }
  }
</style>
