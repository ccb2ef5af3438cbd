<script lang="ts">
  import { attackText, sybilChartText as text } from '#app/i18n/lab/attacks'
  import type { SybilResults } from './measurements'
  import RateChart from './RateChart.svelte'

  /** One participant's share of the blocks by its number of identities, under both lotteries. */
  let { results }: { results: SybilResults } = $props()

  const { rate, interval } = attackText
  const { points, others, percent } = $derived(results)
  const last = $derived(points.at(-1)!)
  const counts = $derived(Array.from({ length: last.identities }, (_, index) => index + 1))
</script>

<RateChart
  title={text.title(others)}
  summary={text.summary(last.identities, last.byIdentity.rate, last.byHashPower.rate)}
  xLabel={text.axis}
  xTicks={points.map(({ identities }) => identities)}
  curves={[
    { label: text.identityShare, stroke: 'solid', points: counts.map(x => [x, x / (x + others)]) },
    { label: text.hashPowerShare, stroke: 'dashed', points: counts.map(x => [x, percent / 100]) }
  ]}
  measured={[
    {
      label: text.byIdentity,
      shape: 'circle',
      points: points.map(point => ({ x: point.identities, estimate: point.byIdentity }))
    },
    {
      label: text.byHashPower,
      shape: 'square',
      points: points.map(point => ({ x: point.identities, estimate: point.byHashPower }))
    }
  ]}
  columns={text.columns}
  rows={points.map(({ identities, byIdentity, byHashPower }) => [
    String(identities),
    `${rate(byIdentity.rate)} (${interval(byIdentity)})`,
    `${rate(byHashPower.rate)} (${interval(byHashPower)})`
  ])}
/>
