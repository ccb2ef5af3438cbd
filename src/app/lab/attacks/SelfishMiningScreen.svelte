<script lang="ts">
  import { untrack } from 'svelte'
  import { ATTACK_LIMITS } from '#shared/lab/longestChainAttacks'
  import { attackText } from '#app/i18n/lab/attacks'
  import { doubleSpendText, selfishMiningText as text } from '#app/i18n/lab/attackScreens'
  import { doubleSpendHref, parseSelfishMiningLink, selfishMiningHref } from './attackLinks.ts'
  import AttackPage from './AttackPage.svelte'
  import { useAttackScreen } from './attackScreen.svelte.ts'
  import { selfishMiningSteps } from './attackSteps.ts'
  import MeasurementCard from './MeasurementCard.svelte'
  import { measureSelfishMining, type SelfishMiningResults, type Sampling } from './measurements.ts'
  import SampleRun from './SampleRun.svelte'
  import SelfishMiningChart from './SelfishMiningChart.svelte'
  import SettingSlider from './SettingSlider.svelte'

  /** Selfish mining: one run step by step, and the share of the main chain over many. */
  let { query }: { query: string } = $props()

  /** The runs per point, which keep an error bar within about two percentage points. */
  const RUNS = 300

  const link = untrack(() => parseSelfishMiningLink(query))
  const { lab, settings, change, advance } = useAttackScreen(
    link.settings,
    ({ percent, gammaPercent }) => ({ kind: 'selfishMining' as const, percent, gammaPercent }),
    ({ gammaPercent, seed }) =>
      (api, sampling: Sampling<SelfishMiningResults>) =>
        measureSelfishMining(api, { gammaPercent }, { ...sampling, seed, runs: RUNS })
  )

  function finding({ points, threshold }: SelfishMiningResults): string[] {
    const { percent, measured, theory } = points.find(point => point.percent === settings.percent)!
    return [text.result(percent, measured, theory), text.threshold(threshold)]
  }
  const method = (): string[] => [text.model, text.gammaIsFixed, text.difficulty, text.intervals]
</script>

<AttackPage
  words={text}
  hash={selfishMiningHref(settings)}
  other={{ name: doubleSpendText.name, href: doubleSpendHref() }}
  isLinkDamaged={link.isDamaged}
  failure={lab.failure}
>
  {#snippet sliders()}
    <SettingSlider
      label={text.power}
      hint={text.powerHint}
      range={ATTACK_LIMITS.selfishPercent}
      format={attackText.percent}
      value={settings.percent}
      onchange={percent => change({ percent })}
    />
    <SettingSlider
      label={text.gamma}
      hint={text.gammaHint}
      range={ATTACK_LIMITS.gammaPercent}
      format={attackText.percent}
      value={settings.gammaPercent}
      onchange={gammaPercent => change({ gammaPercent })}
    />
  {/snippet}
  {#if lab.sample !== null}
    {const { number, run } = $derived(lab.sample)}
    <SampleRun heading={text.sample(number)} {run} steps={selfishMiningSteps(run)} bind:step={settings.step}>
      <button class="button" type="button" onclick={() => advance('run')}>{text.another}</button>
    </SampleRun>
  {/if}
  <MeasurementCard heading={text.results} {lab} {settings} {advance} {finding} {method}>
    {#snippet chart(results)}<SelfishMiningChart {results} percent={settings.percent} />{/snippet}
  </MeasurementCard>
</AttackPage>
