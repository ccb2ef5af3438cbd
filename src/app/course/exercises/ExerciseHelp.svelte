<script lang="ts">
  import type { Snippet } from 'svelte'
  import { courseText } from '#app/i18n/course/screen'
  import CopyButton from '#app/ui/CopyButton.svelte'
  import CodeEditor from '#app/ui/editor/CodeEditor.svelte'
  import CodeText from '../../ui/CodeText.svelte'

  /** Reveals hints one at a time. The solution opens in an editor of its own, so the student's code stays. */
  let { hints, solution, children }: { hints: readonly string[]; solution: string; children: Snippet } = $props()

  const text = courseText.exercise
  let shownHints = $state(0)
  let isSolutionShown = $state(false)
  const hasMoreHints = $derived(shownHints < hints.length)
</script>

<div class="flow apart">
  <p class="muted small">{@render children()}</p>
  <div class="actions">
    <!-- One button for both jobs keeps the keyboard's focus after the last hint. -->
    <button class="button" type="button" onclick={() => (shownHints = hasMoreHints ? shownHints + 1 : 0)}>
      {hasMoreHints ? text.showHint(shownHints + 1, hints.length) : text.hideHints}
    </button>
    <button class="button" type="button" onclick={() => (isSolutionShown = !isSolutionShown)}>
      {isSolutionShown ? text.hideSolution : text.showSolution}
    </button>
  </div>
</div>
<div class={['stack', shownHints === 0 && 'visually-hidden']} aria-live="polite">
  {#each hints.slice(0, shownHints) as hint, index (hint)}
    <p class="hint"><b>{text.hint(index + 1)}</b> <CodeText text={hint} /></p>
  {/each}
</div>
{#if isSolutionShown}
  <CodeEditor value={solution} language="javascript" label={text.solution} readonly />
  <div class="flow">
    <CopyButton text={solution} what={text.solution} label={text.copySolution} />
    <p class="muted small">{text.solutionNote}</p>
  </div>
{/if}

<style>
  .hint {
    max-width: 58rem;
    padding-inline-start: var(--gap-3);
    border-inline-start: 3px solid var(--accent);
  }
</style>
