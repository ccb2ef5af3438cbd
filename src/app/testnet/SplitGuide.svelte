<script lang="ts">
  import { splitGuideText as text, testnetText } from '../i18n/node/testnet.ts'
  import { loadWork, saveWork } from '../session/drafts/tabWork.ts'
  import { saveFirstHourEnd } from '../session/progress/courseProgress.ts'
  import { DEFAULT_TESTNET, type TestnetPlan } from './testnetPlan.ts'

  /** Tells a learner who has finished the course's first hour what to do next with a testnet. */
  let {
    plan,
    finalHeight,
    onstart,
    onclose
  }: { plan: TestnetPlan | null; finalHeight: number; onstart: (() => void) | null; onclose: () => void } = $props()

  /** The final height when the testnet was last split. Only a later final block shows that the chain continues. */
  let splitHeight = $derived.by(() => {
    const { testnet, height } = loadWork('splitGuide')
    return testnet === plan?.key && typeof height === 'number' ? height : null
  })
  $effect(() => {
    // After a reload, the height is 0 until the nodes have reported.
    if (!plan?.partition || finalHeight <= (splitHeight ?? -1)) return
    saveWork('splitGuide', { testnet: plan.key, height: finalHeight })
    splitHeight = finalHeight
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

  function close() {
    saveWork('splitGuide', {})
    onclose()
  }
</script>

<section class="card stack" aria-labelledby="split-guide">
  <header>
    <h2 id="split-guide">{text.heading}</h2>
    <button class="button plain icon" type="button" aria-label={text.close} title={text.close} onclick={close}>
      ✕
    </button>
  </header>
  <p class="stage" aria-live="polite">{text.stages[stage]}</p>
  {#if stage === 'start' && onstart !== null}
    <p>
      <button class="button primary" type="button" onclick={onstart}>
        {testnetText.create.start(DEFAULT_TESTNET.size)}
      </button>
    </p>
  {:else if stage === 'done'}
    <p><a class="button" href="#/learn" onclick={close}>{text.toCourse}</a></p>
  {/if}
</section>

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  /* The button's target reaches into the card's padding, so that the card is no taller for it. */
  header button {
    margin: calc(-1 * var(--gap-3));
  }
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
