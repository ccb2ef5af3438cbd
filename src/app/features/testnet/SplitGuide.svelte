<script lang="ts">
  import { splitGuideText as text, testnetText } from '../../i18n/node/testnet'
  import { saveFirstHourEnd } from '../lab/lessons/courseProgress'
  import { DEFAULT_TESTNET, type TestnetPlan } from './testnetPlan'

  /** Tells a learner who has finished the course's first hour what to do next with a testnet. */
  let { plan, onstart }: { plan: TestnetPlan | null; onstart: (() => void) | null } = $props()

  let hasSplit = $state(false)
  $effect(() => {
    if (plan?.partition) hasSplit = true
  })
  const stage = $derived.by(() => {
    if (plan === null) return 'start'
    if (plan.partition !== null) return 'watch'
    return hasSplit ? 'done' : 'split'
  })
  $effect(() => {
    if (stage === 'done') saveFirstHourEnd()
  })
</script>

<section class="card stack" aria-labelledby="split-guide">
  <h2 id="split-guide">{text.heading}</h2>
  <p aria-live="polite">{text.stages[stage]}</p>
  {#if stage === 'start' && onstart !== null}
    <p>
      <button class="button primary" type="button" onclick={onstart}>
        {testnetText.create.start(DEFAULT_TESTNET.size)}
      </button>
    </p>
  {:else if stage === 'done'}
    <p><a class="button" href="#/learn">{text.toCourse}</a></p>
  {/if}
</section>

<style>
  section {
    border-color: var(--accent);
    line-height: 1.35;
  }
  h2 {
    color: var(--accent);
    font-size: var(--step-0);
  }
</style>
