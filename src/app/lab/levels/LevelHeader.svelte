<script lang="ts">
  import { isPhone } from '../phoneLayout.ts'
  import { labText } from '#app/i18n/lab/lab'
  import { levelText } from '#app/i18n/lab/levels'
  import type { Narration } from '../narration.ts'
  import LevelControls from './LevelControls.svelte'
  import type { LevelRun } from './levelRun.svelte.ts'

  /** A level's goal, the controls for answering it, its hint and the reason why an attempt failed. */
  let { run, narration }: { run: LevelRun; narration: Narration | null } = $props()

  let showsHint = $state(false)
  const { level, lab } = $derived(run)
  const { goal, hint } = $derived(levelText.levels[level.name])
  const isOpen = $derived(narration !== null && run.question === undefined && !run.isSolved)
  const isChecking = $derived(lab.script !== lab.shownScript)
  const failure = $derived(run.verdict?.isSolved === false ? run.verdict : null)
</script>

{#snippet hintButton(style: 'button' | 'link')}
  {#if isOpen}
    <button class={style} type="button" aria-expanded={showsHint} onclick={() => (showsHint = !showsHint)}>
      {levelText.hint}
    </button>
  {/if}
{/snippet}

<header class="lab-head">
  <div class="goal">
    <h1 tabindex="-1">{goal}</h1>
    <p class="muted">
      <b>{levelText.status(level.number, run.moves, level.maxMoves)}</b>
      {#if isPhone.current}{@render hintButton('link')}{/if}
      <span aria-live={lab.isPlaying ? 'off' : 'polite'}>{narration?.headline ?? labText.loading}</span>
    </p>
  </div>
  <div class="actions">
    {#if !isPhone.current}{@render hintButton('button')}{/if}
    <button class="button" type="button" onclick={() => run.restart()}>{levelText.restart}</button>
    <a class="button" href="#/lab/levels">{levelText.all}</a>
  </div>
</header>

<div class="coach">
  {#if narration !== null && run.question === undefined && level.task !== 'faults'}<LevelControls {run} />{/if}
  <div class="notes" role="status" aria-busy={isChecking}>
    {#if run.success !== null}<p class="visually-hidden">{levelText.solvedAloud(run.success.text)}</p>{/if}
    {#if failure !== null}
      {const { text, at } = $derived(failure)}
      <p class="note verdict failure">
        <b>{levelText.notYet}</b>
        {text}
        {#if at !== null}<button class="link" type="button" onclick={() => run.show(at)}>{levelText.show}</button>{/if}
      </p>
    {:else if isOpen}
      <p class="note verdict">{isChecking ? levelText.checking : levelText.howTo[level.task]}</p>
    {/if}
    {#if showsHint && isOpen}
      <p class="note">
        {hint}
        <button class="link" type="button" onclick={() => run.revealSolution()}>{levelText.reveal}</button>
      </p>
    {/if}
  </div>
</div>

<style>
  .muted b {
    color: var(--text);
  }
  .coach {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-4);
  }
  /* An empty live region has to stay in the page, but it must not take up a row. */
  .coach:not(:has(.note, :global(.controls))),
  .notes:not(:has(.note)) {
    position: absolute;
  }
  .notes {
    display: grid;
    flex: 1 1 34rem;
    gap: var(--gap-2);
  }
  .note {
    padding: var(--gap-2) var(--gap-4);
    font-size: 0.9375rem;
    line-height: 1.25;
    border: 1px solid transparent;
    border-radius: var(--radius);
    background: var(--accent-soft);
  }
  /*
   * A verdict arrives a moment after its move, when the user may be aiming at the next button. The
   * instructions keep its place, so that nothing moves.
   */
  .verdict {
    --lines: 2;
    box-sizing: content-box;
    align-content: center;
    min-height: calc(var(--lines) * 1lh);
    padding-block: 2px;
    background: var(--raised);
  }
  .verdict .link {
    min-height: 0;
    line-height: inherit;
  }
  .failure {
    background: var(--warn-soft);
  }
  @media (max-width: 719px) {
    /* The goal never changes, so only the narration needs reserved space. */
    .lab-head > div.goal {
      min-height: 0;
    }
    .goal p {
      display: grid;
      grid-template: 24px minmax(2lh, auto) / 1fr auto;
      align-items: center;
    }
    .goal span {
      grid-column: 1 / -1;
      align-self: start;
    }
    .lab-head > .actions {
      order: 3;
    }
    .note {
      padding-inline: var(--gap-3);
      font-size: var(--step-small);
    }
    .verdict {
      --lines: 3;
    }
  }
  /* On a short screen, a selection's buttons need the narration's space. Screen readers still announce it. */
  @media (max-width: 719px) and (max-height: 799px) {
    :global(main:has(.inspector)) .goal p:not(:focus-within) {
      height: 0;
      overflow: hidden;
    }
  }
</style>
