<script lang="ts">
  import { attackText, doubleSpendChartText as text } from '#app/i18n/lab/attacks'
  import type { DoubleSpendResults } from './measurements.ts'
  import RateChart from './RateChart.svelte'

  /** The measured success rate of a double spend against both formulas. `confirmations` marks one point. */
  let { results, confirmations = null }: { results: DoubleSpendResults; confirmations?: number | null } = $props()

  const { rate, interval, count } = attackText
  const { points } = $derived(results)
</script>

<RateChart
  title={text.title(results.percent)}
  summary={text.summary(points[1]!.measured.rate, points.at(-1)!.confirmations, points.at(-1)!.measured.rate)}
  xLabel={text.axis}
  xTicks={points.map(point => point.confirmations)}
  chosenX={confirmations}
  curves={[
    { label: text.exact, stroke: 'solid', points: points.map(point => [point.confirmations, point.exact]) },
    { label: text.nakamoto, stroke: 'dashed', points: points.map(point => [point.confirmations, point.nakamoto]) }
  ]}
  measured={{
    label: attackText.measured,
    points: points.map(point => ({ x: point.confirmations, estimate: point.measured }))
  }}
  columns={text.columns}
  rows={points.map(({ confirmations: depth, measured, exact, nakamoto }) => [
    String(depth),
    rate(measured.rate),
    rate(exact),
    rate(nakamoto),
    interval(measured),
    count(measured)
  ])}
/>
