<script lang="ts">
  import { splitGuideText as text, testnetText } from '../i18n/node/testnet'
  import { saveFirstHourEnd } from '../session/progress/courseProgress'
  import { DEFAULT_TESTNET, type TestnetPlan } from './testnetPlan'

  /** Tells a learner who has finished the course's first hour what to do next with a testnet. */
  let { plan, finalHeight, onstart }: { plan: TestnetPlan | null; finalHeight: number; onstart: (() => void) | null } =
    $props()

  /** The final height when the testnet was last split. Only a later final block shows that the chain continues. */
  let splitHeight = $state<number | null>(null)
  $effect(() => {
    if (plan?.partition) splitHeight = finalHeight
  })
  const stage = $derived.by(() => {
    if (plan === null) return 'start'
    if (plan.partition !== null) return 'watch'
    if (splitHeight === null) return 'split'
    return finalHeight > splitHeight ? 'done' : 'rejoin'
  })
  $effect(() => {
    if (stage === 'done') saveFirstHourEnd()
  })
</script>

<section class="card stack" aria-labelledby="split-guide">
  <h2 id="split-guide">{text.heading}</h2>
  <p class="stage" aria-live="polite">{text.stages[stage]}</p>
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
  /* Reserve three lines, so that the picture and the buttons stay in place when the text changes. */
  @media (max-width: 479px) {
    section {
      gap: var(--gap-1);
      padding-block: var(--gap-3);
    }
    .stage {
      min-height: 3lh;
    }
  }
</style>
