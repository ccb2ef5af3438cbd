<script lang="ts">
  import { untrack } from 'svelte'
  import { ATTACK_LIMITS } from '#shared/lab/longestChainAttacks'
  import { attackText } from '#app/i18n/lab/attacks'
  import { doubleSpendText as text, selfishMiningText } from '#app/i18n/lab/attackScreens'
  import { doubleSpendHref, parseDoubleSpendLink, selfishMiningHref } from './attackLinks.ts'
  import AttackPage from './AttackPage.svelte'
  import { useAttackScreen } from './attackScreen.svelte.ts'
  import { doubleSpendLabels, doubleSpendSteps } from './attackSteps.ts'
  import DoubleSpendChart from './DoubleSpendChart.svelte'
  import MeasurementCard from './MeasurementCard.svelte'
  import { measureDoubleSpend, type DoubleSpendResults, type Sampling } from './measurements.ts'
  import SampleRun from './SampleRun.svelte'
  import SettingSlider from './SettingSlider.svelte'

  /** A private-chain double spend: one attempt step by step, and the success rate of many. */
  let { query }: { query: string } = $props()

  /** The attempts per point, which keep an error bar within about two percentage points. */
  const ATTEMPTS = 2000
  /** From this size on, the effect of giving up shows in the chart. */
  const VISIBLE_BIAS = 0.01

  const link = untrack(() => parseDoubleSpendLink(query))
  const { lab, settings, change, advance } = useAttackScreen(
    link.settings,
    ({ percent, confirmations }) => ({ kind: 'doubleSpend' as const, percent, confirmations }),
    ({ percent, seed }) =>
      (api, sampling: Sampling<DoubleSpendResults>) =>
        measureDoubleSpend(api, { percent }, { ...sampling, seed, runs: ATTEMPTS })
  )
  const successes = $derived(lab.progress > 0 ? lab.results!.points[settings.confirmations]!.successes : [])

  function finding({ percent, points, giveUpBias }: DoubleSpendResults): string[] {
    const { confirmations, measured, exact } = points[settings.confirmations]!
    return [
      text.result(confirmations, measured, exact),
      ...(percent >= 50 ? [text.majority] : []),
      ...(giveUpBias > VISIBLE_BIAS ? [text.visibleBias] : [])
    ]
  }
  const method = ({ giveUpDeficit, giveUpBias }: DoubleSpendResults): string[] => [
    text.model,
    text.approximation,
    text.giveUp(giveUpDeficit, giveUpBias),
    text.intervals
  ]
</script>

<AttackPage
  words={text}
  hash={doubleSpendHref(settings)}
  other={{ name: selfishMiningText.name, href: selfishMiningHref() }}
  isLinkDamaged={link.isDamaged}
  failure={lab.failure}
>
  {#snippet sliders()}
    <SettingSlider
      label={text.power}
      hint={text.powerHint}
      range={ATTACK_LIMITS.doubleSpendPercent}
      format={attackText.percent}
      value={settings.percent}
      onchange={percent => change({ percent })}
    />
    <SettingSlider
      label={text.depth}
      hint={text.depthHint}
      range={ATTACK_LIMITS.confirmations}
      value={settings.confirmations}
      onchange={confirmations => change({ confirmations })}
    />
  {/snippet}
  {#if lab.sample !== null}
    {const { attack, number, run } = $derived(lab.sample)}
    <SampleRun
      heading={text.sample(number)}
      {run}
      steps={doubleSpendSteps(run, attack.confirmations)}
      labels={doubleSpendLabels(run)}
      bind:step={settings.step}
    >
      <button class="button" type="button" onclick={() => advance('run')}>{text.another}</button>
      <button
        class="button"
        type="button"
        disabled={successes.length === 0}
        onclick={() => change({ run: successes.find(each => each > settings.run) ?? successes[0]! })}
      >
        {text.nextSuccess}
      </button>
    </SampleRun>
  {/if}
  <MeasurementCard heading={text.results} {lab} {settings} {advance} {finding} {method}>
    {#snippet chart(results)}<DoubleSpendChart {results} confirmations={settings.confirmations} />{/snippet}
  </MeasurementCard>
</AttackPage>
