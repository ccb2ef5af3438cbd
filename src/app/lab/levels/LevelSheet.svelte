<script lang="ts">
  import type { Snippet } from 'svelte'
  import { levelText } from '#app/i18n/lab/levels'
  import InboxSheet from './InboxSheet.svelte'
  import type { LevelRun } from './levelRun.svelte.ts'
  import PredictionPrompt from './PredictionPrompt.svelte'
  import './levelPanel.css'

  /** What a level shows beside the diagram. `children` is the lab's usual panel for the selection. */
  let { run, children }: { run: LevelRun; children: Snippet } = $props()

  const { chosen } = $derived(run.lab)
  const explanation = import('./LevelExplanation.svelte')
</script>

{#if run.question !== undefined}
  <PredictionPrompt {...run.question} onanswer={answer => run.predict(answer)} />
{:else if chosen === null && run.success !== null}
  {#await explanation then { default: LevelExplanation }}
    <LevelExplanation {run} success={run.success} />
  {:catch}
    <p class="level-panel" role="alert">{levelText.solved}. {levelText.missing}</p>
  {/await}
{:else if run.level.isHidden && !run.isSolved && chosen !== null && 'node' in chosen}
  <!-- The usual panel would name the faulty node. -->
  <InboxSheet lab={run.lab} node={chosen.node} />
{:else}
  {@render children()}
{/if}
