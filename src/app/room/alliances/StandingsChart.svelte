<script lang="ts">
  import type { StandingsMeasure, StandingsView, StandingView } from '#shared/social/standings'
  import { standingsText } from '../../i18n/social/standings.ts'
  import { isRecipient } from '../../session/agentRoster.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { formatAmount } from '../../i18n/formatAmount.ts'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import Table from '../../ui/Table.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import { axisTicks, spacedIndexes, spreadLabels } from './chartScale.ts'

  /**
   * Plots one measure of every agent over the recent blocks. The user's line and the leaders' lines
   * are coloured and named, and the others are grey.
   */
  let { standings }: { standings: StandingsView } = $props()
  const { session } = useApp()
  const text = standingsText.chart
  const id = $props.id()

  /** The room around the plot for the axes and the names, in pixels. */
  const MARGIN = { top: 12, right: 104, bottom: 26, left: 36 }
  /** The height of the whole chart, in pixels. */
  const HEIGHT = 210
  /** The least distance between two names, so that they do not overlap. */
  const LABEL_GAP_PX = 19
  /** The least range of the axis, so that a small change does not look like a large one. */
  const MIN_SPAN = { influence: 100, blocks: 4, rewards: 4000 }
  /** The most other agents whose lines are named without being asked for. */
  const MAX_LEADERS = 4
  /** The number of heights that the table has a column for. */
  const TABLE_COLUMNS = 5

  let measure = $state<StandingsMeasure>('influence')
  let picked = $state('')
  let isTableOpen = $state(false)
  let measuredWidth = $state(0)

  const me = $derived(session.node.me?.publicKey)
  const nameOf = (key: string) => session.node.names.get(key) ?? '?'
  const format = (value: number) => (measure === 'rewards' ? formatAmount(String(value)) : String(value))
  const { heights, rows } = $derived(standings)
  const first = $derived(heights[0]!)
  const last = $derived(heights.at(-1)!)

  const leaders = $derived(
    rows
      .filter(({ publicKey }) => publicKey !== me)
      .toSorted((a, b) => b[measure] - a[measure])
      .slice(0, MAX_LEADERS)
  )
  const isNamed = (row: StandingView) => leaders.includes(row) || [me, picked].includes(row.publicKey)
  /** The user's line comes last, so that it is drawn on top. */
  const named = $derived(rows.filter(isNamed).sort((a, b) => Number(a.publicKey === me) - Number(b.publicKey === me)))
  const ticks = $derived.by(() => {
    const values = rows.flatMap(({ history }) => history[measure].filter(value => value !== null))
    return axisTicks(Math.min(...values), Math.max(...values, Math.min(...values) + MIN_SPAN[measure]))
  })
  const width = $derived(Math.max(240, measuredWidth))
  const right = $derived(width - MARGIN.right)
  const x = (height: number) => MARGIN.left + ((height - first) / (last - first)) * (right - MARGIN.left)
  const y = (value: number) =>
    MARGIN.top + ((ticks.at(-1)! - value) / (ticks.at(-1)! - ticks[0]!)) * (HEIGHT - MARGIN.top - MARGIN.bottom)
  const labelTops = $derived(
    spreadLabels(
      named.map(row => y(row[measure])),
      LABEL_GAP_PX,
      HEIGHT - MARGIN.bottom
    )
  )

  /** The line has a gap wherever the agent was absent. */
  const pathOf = ({ history: { [measure]: values } }: StandingView) =>
    values
      .map((value, i) =>
        value === null ? '' : `${values[i - 1] == null ? 'M' : 'L'}${x(heights[i]!).toFixed(1)} ${y(value).toFixed(1)}`
      )
      .join('')
  function colourOf({ publicKey }: StandingView): string {
    const { deep, fill } = session.node.avatarOf(publicKey)
    return publicKey === me ? 'var(--text)' : `color-mix(in srgb, ${deep} 60%, ${fill})`
  }
  const rivals = $derived(
    rows
      .flatMap(({ publicKey }) => session.node.agentOf(publicKey) ?? [])
      .filter(isRecipient)
      .sort((a, b) => a.registeredAt - b.registeredAt)
  )
</script>

<div class="flow">
  <SegmentedControl
    label={standingsText.measure}
    options={Object.entries(standingsText.measures) as [StandingsMeasure, string][]}
    bind:value={measure}
  />
</div>
{#if heights.length < 2 || rows.length === 0}
  <p class="muted small">{text.empty}</p>
{:else}
  <div class="plot" bind:clientWidth={measuredWidth}>
    <svg
      viewBox="0 0 {width} {HEIGHT}"
      height={HEIGHT}
      role="img"
      aria-label={text.summary(standingsText.measures[measure], first, last)}
    >
      {#each ticks as tick (tick)}
        <path class="grid" d="M{MARGIN.left} {y(tick)}H{right}" />
        <text x={MARGIN.left - 6} y={y(tick) + 4} text-anchor="end">{format(tick)}</text>
      {/each}
      <text x={MARGIN.left} y={HEIGHT - 6}>{text.block(first)}</text>
      <text x={right} y={HEIGHT - 6} text-anchor="end">{text.block(last)}</text>
      {#each rows.filter(row => !isNamed(row)) as row (row.publicKey)}<path class="other" d={pathOf(row)} />{/each}
      {#each named as row, i (row.publicKey)}
        <g class={['named', row.publicKey === me && 'mine']} style:stroke={colourOf(row)}>
          <path d={pathOf(row)} />
          <path class="pointer" d="M{right} {y(row[measure])}L{right + 9} {labelTops[i]}" />
        </g>
      {/each}
    </svg>
    {#each named as { publicKey }, i (publicKey)}
      <span
        class={['label', publicKey === me && 'mine']}
        aria-hidden="true"
        style:top="{labelTops[i]}px"
        style:width="{MARGIN.right - 11}px"
      >
        <Avatar {publicKey} /><bdi class="truncate" translate="no">
          {publicKey === me ? text.you : nameOf(publicKey)}
        </bdi>
      </span>
    {/each}
  </div>
  {#if rows.length > MAX_LEADERS + 1}
    <p class="flow small">
      <label for={id}>{text.highlight}</label>
      <select {id} bind:value={picked}>
        <option value="">{text.nobody}</option>
        {#each rivals as agent (agent.publicKey)}
          <option value={agent.publicKey}>{agent.name}</option>
        {/each}
      </select>
    </p>
  {/if}
  <details bind:open={isTableOpen}>
    <summary class="small muted">{text.table}</summary>
    {#if isTableOpen}
      {const indexes = $derived(spacedIndexes(heights.length, TABLE_COLUMNS))}
      <Table
        label={standingsText.measures[measure]}
        columns={[
          standingsText.column.agent,
          ...indexes.map(i => text.block(heights[i]!)),
          ...(measure === 'influence' ? [standingsText.column.calculation] : [])
        ]}
      >
        {#each rows as { publicKey, history, parts } (publicKey)}
          <tr>
            <td><AgentLabel {publicKey} name={nameOf(publicKey)} mine={publicKey === me} /></td>
            {#each indexes as i (i)}
              {const value = $derived(history[measure][i] ?? null)}
              <td>{value === null ? text.absent : format(value)}</td>
            {/each}
            {#if measure === 'influence'}
              <td>
                {text.parts(parts)}<br /><ProofLink
                  subject={`agent/${publicKey}`}
                  what={text.proofOf(nameOf(publicKey))}
                />
              </td>
            {/if}
          </tr>
        {/each}
      </Table>
    {/if}
  </details>
{/if}

<style>
  .plot {
    position: relative;
  }
  .plot > svg {
    display: block;
    width: 100%;
    fill: none;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  text {
    fill: var(--muted);
    font-size: 12px;
    font-variant-numeric: tabular-nums;
  }
  .grid {
    stroke: var(--line);
  }
  .other {
    stroke: var(--edge);
    opacity: 0.4;
  }
  .named {
    stroke-width: 1.75;
  }
  .named.mine {
    stroke-width: 3;
  }
  .pointer {
    stroke-width: 1;
  }
  .label {
    position: absolute;
    right: 0;
    display: flex;
    align-items: center;
    gap: var(--gap-1);
    font-size: 12px;
    translate: 0 -50%;
  }
  .label.mine {
    font-weight: 700;
  }
  select {
    width: auto;
    max-width: 100%;
  }
  summary {
    width: fit-content;
    min-height: 28px;
  }
  td {
    font-size: var(--step-small);
    white-space: nowrap;
  }
</style>
