<script lang="ts">
  import { t } from '#app/i18n'
  import FailedPart from '#app/shell/FailedPart.svelte'
  import RunComparison from '../../RunComparison.svelte'
  import StoryPlayer from '../scenes/StoryPlayer.svelte'
  import type { Figure } from './figure'
  import FlawedRuleFigure from './FlawedRuleFigure.svelte'

  /** Draws one figure of a lesson. The figures about mining load when they are first needed. */
  let { figure }: { figure: Figure } = $props()

  let at = $derived('at' in figure ? figure.at : 0)
</script>

{#if figure.kind === 'runs'}
  <RunComparison runs={figure.runs.map(run => ({ ...run, note: '' }))} {at} onseek={time => (at = time)} />
{:else if figure.kind === 'flawedRule'}<FlawedRuleFigure report={figure.report} />
{:else if figure.kind === 'story'}<StoryPlayer story={figure.story} />
{:else}
  {#await import('./MiningFigure.svelte')}
    <p class="muted">{t.loadingScreen}</p>
  {:then { default: MiningFigure }}
    <MiningFigure {figure} bind:at />
  {:catch}
    <FailedPart />
  {/await}
{/if}
