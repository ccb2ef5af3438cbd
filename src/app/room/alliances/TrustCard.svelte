<script lang="ts">
  import type { TrustView } from '#shared/social/alliances'
  import { allianceText } from '../../i18n/social/alliances.ts'
  import { useApp } from '../../session/appContext.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import Table from '../../ui/Table.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  /** Shows the trust between agents, either as lines across a ring or as a table. */
  let { trust }: { trust: TrustView[] } = $props()
  const { session } = useApp()
  const text = allianceText.trust

  /**
   * The most agents on the ring. With more, their names would overlap, so the others appear only in
   * the table.
   */
  const MAX_RING_AGENTS = 16
  const MAX_ROWS = 100
  let shape = $state<'ring' | 'table'>('ring')
  let size = $state(0)

  const me = $derived(session.view.me?.publicKey)
  const nameOf = (key: string) => session.node.names.get(key) ?? '?'
  const weights = $derived.by(() => {
    const sums = new Map<string, number>()
    for (const { from, to, trust: value } of trust)
      for (const key of [from, to]) sums.set(key, (sums.get(key) ?? 0) + Math.abs(value))
    return sums
  })
  const sortedKeys = $derived(
    [...weights.keys()].sort((a, b) => Number(b === me) - Number(a === me) || weights.get(b)! - weights.get(a)!)
  )
  const onRing = $derived(sortedKeys.slice(0, MAX_RING_AGENTS))
  const positions = $derived(
    new Map(
      onRing.map((key, i) => {
        const angle = (2 * Math.PI * i) / onRing.length - Math.PI / 2
        return [key, { x: 0.5 + 0.36 * Math.cos(angle), y: 0.5 + 0.36 * Math.sin(angle) }] as const
      })
    )
  )
  const rows = $derived([...trust].sort((a, b) => Math.abs(b.trust) - Math.abs(a.trust)).slice(0, MAX_ROWS))

  function paint(canvas: HTMLCanvasElement) {
    const ratio = globalThis.devicePixelRatio || 1
    const side = Math.round(size * ratio)
    canvas.width = canvas.height = side
    const context = canvas.getContext('2d')
    if (!context) return
    const style = getComputedStyle(canvas)
    const [good, bad] = [style.getPropertyValue('accent-color'), style.getPropertyValue('color')]
    for (const { from, to, trust: value } of trust) {
      const [a, b] = [positions.get(from), positions.get(to)]
      if (!a || !b || value === 0) continue
      context.strokeStyle = value > 0 ? good : bad
      context.setLineDash(value > 0 ? [] : [6 * ratio, 5 * ratio])
      context.lineWidth = (1 + (5 * Math.abs(value)) / 1000) * ratio
      context.globalAlpha = 0.35 + (0.6 * Math.abs(value)) / 1000
      // Curve each line to one side, so that A → B and B → A do not overlap.
      const [mx, my] = [(a.x + b.x) / 2 + (b.y - a.y) * 0.12, (a.y + b.y) / 2 - (b.x - a.x) * 0.12]
      context.beginPath()
      context.moveTo(a.x * side, a.y * side)
      context.quadraticCurveTo(mx * side, my * side, b.x * side, b.y * side)
      context.stroke()
    }
  }
</script>

<Disclosure
  id="trust"
  title={text.heading}
  summary={text.summary(trust.filter(link => link.trust > 0).length, trust.filter(link => link.trust < 0).length)}
>
  {#if trust.length > 0}
    <div class="flow">
      <SegmentedControl
        label={text.view}
        options={
          [
            ['ring', text.ring],
            ['table', text.table]
          ] as const
        }
        bind:value={shape}
      />
    </div>
  {/if}
  {#if trust.length === 0}
    <p class="muted">{text.empty}</p>
  {:else if shape === 'ring'}
    <div class="ring" bind:clientWidth={size}>
      {#if size > 0}<canvas {@attach paint} aria-hidden="true"></canvas>{/if}
      {#each onRing as key (key)}
        {const position = $derived(positions.get(key)!)}
        <span class={['node', { mine: key === me }]} style:left="{position.x * 100}%" style:top="{position.y * 100}%">
          <Avatar publicKey={key} size="22px" /><span>{nameOf(key)}</span>
        </span>
      {/each}
    </div>
    <p class="small muted">
      {text.legend}
      {sortedKeys.length > onRing.length ? text.more(sortedKeys.length - onRing.length) : ''}
    </p>
  {:else}
    <Table label={text.table} columns={[text.column.from, text.column.to, text.column.trust]}>
      {#each rows as row (`${row.from}${row.to}`)}
        <tr>
          <td><AgentLabel publicKey={row.from} name={nameOf(row.from)} mine={row.from === me} /></td>
          <td>
            <AgentLabel publicKey={row.to} name={nameOf(row.to)} mine={row.to === me} />
          </td>
          <td class={{ bad: row.trust < 0 }}>{row.trust}</td>
        </tr>
      {/each}
    </Table>
  {/if}
</Disclosure>

<style>
  .ring {
    position: relative;
    width: min(100%, 30rem);
    margin-inline: auto;
    aspect-ratio: 1;
  }
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    accent-color: var(--good);
    color: var(--bad);
  }
  .node {
    position: absolute;
    display: grid;
    justify-items: center;
    max-width: 6.5rem;
    padding: 2px 6px;
    border-radius: var(--radius-small);
    background: var(--card);
    font-size: var(--step-small);
    font-weight: 600;
    line-height: 1.2;
    text-align: center;
    overflow-wrap: anywhere;
    translate: -50% -50%;
  }
  .mine {
    outline: 2px solid var(--accent);
  }
  .bad {
    color: var(--bad);
  }
</style>
