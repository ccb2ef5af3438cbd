<script lang="ts">
  import { levelText } from '#app/i18n/lab/levels'
  import { levelHref, loadSolvedLevels, type Level } from '../../lab/levels/levels.ts'

  /** Links to the levels of one lesson, with a tick beside each that is solved. */
  let { levels }: { levels: readonly Level[] } = $props()

  const solved = loadSolvedLevels()
</script>

{#each levels as level (level.name)}
  {const isSolved = $derived(solved.has(level.name))}
  <a class={['level small', isSolved && 'done']} href={levelHref(level)}>
    <span class="mark" aria-hidden="true">{isSolved ? '✓' : ''}</span>
    {levelText.name(level)}
    {#if isSolved}<span class="visually-hidden">{levelText.solvedLabel}</span>{/if}
  </a>
{/each}

<style>
  a {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    min-height: var(--target);
    padding-inline: var(--gap-2);
    font-weight: 600;
    line-height: 1.3;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  .mark {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
    line-height: 1;
  }
</style>
