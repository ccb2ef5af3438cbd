<script lang="ts">
  import { attackText, selfishMiningChartText as text } from '#app/i18n/lab/attacks'
  import type { SelfishMiningResults } from './measurements.ts'
  import RateChart from './RateChart.svelte'
  import { selfishShare } from './theory.ts'

  /** A selfish miner's measured share against the formula and honest mining. `percent` marks one point. */
  let { results, percent = null }: { results: SelfishMiningResults; percent?: number | null } = $props()

  const { rate, interval, count } = attackText
  /** The formula holds up to half of the hash power. */
  const PERCENTS = Array.from({ length: 51 }, (_, value) => value)
  const { points, gammaPercent } = $derived(results)
</script>

<RateChart
  title={text.title(gammaPercent)}
  summary={text.summary(points[0]!, points.at(-1)!)}
  xLabel={text.axis}
  xTicks={PERCENTS.filter(value => value % 10 === 0)}
  formatX={attackText.percent}
  chosenX={percent}
  curves={[
    { label: text.theory, stroke: 'solid', points: PERCENTS.map(x => [x, selfishShare(x / 100, gammaPercent / 100)]) },
    { label: text.honest, stroke: 'dashed', points: PERCENTS.map(x => [x, x / 100]) }
  ]}
  measured={{
    label: attackText.measured,
    points: points.map(point => ({ x: point.percent, estimate: point.measured }))
  }}
  columns={text.columns}
  rows={points.map(({ percent: power, measured, theory }) => [
    attackText.percent(power),
    rate(measured.rate),
    rate(theory),
    interval(measured),
    count(measured)
  ])}
/>
