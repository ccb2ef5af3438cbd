<script lang="ts">
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { simulatedText as text } from '#app/i18n/class/simulatedStudents'
  import { simulatedProgress } from './simulatedProgress.ts'

  /** Shows how many simulated students vote, with a progress bar while others are still joining. */
  let { board }: { board: ClassBoard } = $props()
  const { count, voting, fraction, lacksVoters } = $derived(simulatedProgress(board))
</script>

{#if voting === count}
  <p class="small">{text.voting(count)}</p>
{:else if lacksVoters}
  <p class="small">{text.waiting}</p>
{:else}
  <p class="small">{text.joining(voting, count)} {text.joiningMore}</p>
  <progress value={fraction} aria-label={text.title}></progress>
{/if}

<style>
  progress {
    width: min(100%, 24rem);
    accent-color: var(--accent);
  }
</style>
