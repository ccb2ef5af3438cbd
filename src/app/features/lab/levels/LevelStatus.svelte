<script lang="ts">
  import { levelText } from '../../../i18n/levels'
  import { LEVELS, type Level } from './levels'
  import type { Verdict } from './levelChecks'

  /**
   * Shows whether the current run meets the puzzle level's goal, and how many moves (changes to the
   * faults) the user has left.
   */
  let { level, verdict, moves, guess }: { level: Level; verdict: Verdict; moves: number; guess: number | null } =
    $props()

  const isOverLimit = $derived(level.maxMoves !== null && moves > level.maxMoves)
  const isSolved = $derived(verdict.isSolved && !isOverLimit)
  const next = $derived(LEVELS[level.number] ?? null)
  const question = $derived(levelText.asks[level.name])
</script>

<div class={['coach', isSolved && 'solved']}>
  <p class="eyebrow">
    {[
      levelText.level(level.number),
      isSolved
        ? `✓ ${levelText.solved}`
        : moves > 0 || level.maxMoves !== null
          ? levelText.moves(moves, level.maxMoves)
          : ''
    ]
      .filter(Boolean)
      .join(' · ')}
  </p>
  <p role="status">{verdict.text}</p>
  {#if isSolved && question !== undefined && guess !== null}
    <p class="small">
      {levelText.prediction(question[guess + 1]!)}. {guess === level.answer ? levelText.right : levelText.wrong}
    </p>
  {/if}
  {#if isSolved && level.minMoves !== null && moves > level.minMoves}<p class="small">
      {levelText.best(level.minMoves)}
    </p>{/if}
  <div class="actions">
    {#if isSolved && next !== null}<a class="button primary" href="#/lab/level/{next.number}">{levelText.next}</a>{/if}
    <a class="button" href="#/lab/levels">{levelText.all}</a>
  </div>
</div>

<style>
  .coach {
    display: grid;
    gap: var(--gap-1);
    flex: 0 1 27rem;
    padding: var(--gap-3) var(--gap-4);
    border-radius: var(--radius);
    background: var(--card);
  }
  .solved {
    box-shadow: inset 0 0 0 2px var(--good);
  }
  .eyebrow {
    color: var(--accent);
    font-size: var(--step-small);
    font-weight: 700;
  }
  .solved .eyebrow {
    color: var(--good);
  }
</style>
