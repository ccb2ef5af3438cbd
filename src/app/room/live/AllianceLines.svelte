<script lang="ts">
  import { commonText } from '../../i18n/index.ts'
  import { storyText } from '../../i18n/room/roomStory.ts'
  import { useApp } from '../../session/appContext.ts'
  import { settleCrossedOffers } from '../alliances/crossedOffers.svelte.ts'
  import RingLayer from './RingLayer.svelte'
  import { RING_CROWD_THRESHOLD, type RingGeometry } from './ringLayout.ts'
  import { ringTies, type Tie } from './ringTies.ts'

  /** Draws alliances, open offers and recent breaks as lines between the members on the ring. */
  let { geometry }: { geometry: RingGeometry } = $props()
  const { session } = useApp()
  settleCrossedOffers(session)

  /** Stroked SVG paths around the origin: two links of a chain, a question mark and a cross. */
  const SYMBOLS = {
    active: 'M1 0a3.2 3.2 0 1 0-6.4 0A3.2 3.2 0 1 0 1 0M5.4 0A3.2 3.2 0 1 0-1 0a3.2 3.2 0 1 0 6.4 0',
    offered: 'M-2.8-2.6a2.8 2.8 0 1 1 4 2.5Q0 .5 0 1.8M0 4.8v.1',
    broken: 'M-3.5-3.5l7 7m0-7l-7 7'
  }

  const view = $derived(session.node)
  const height = $derived(view.status?.height ?? 0)
  const me = $derived(view.status?.publicKey)
  /** Where the node knows who lends to whom, the arrows of the tickets stand for the active alliances. */
  const alliances = $derived(
    view.social?.alliances.filter(({ status }) => status !== 'active' || view.social?.backing === undefined) ?? []
  )
  const ties = $derived(ringTies(alliances, view.events, height, geometry))
  const isCrowd = $derived(geometry.positions.size > RING_CROWD_THRESHOLD)

  function describe({ status, mine, members }: Tie): string {
    const others = members.filter(({ publicKey }) => publicKey !== me).map(({ name }) => name)
    return storyText.ties[status](commonText.listed(mine ? [commonText.you, ...others] : others, 0))
  }
</script>

{#if ties.length > 0}
  <RingLayer {...geometry} label={storyText.ties.label}>
    {#snippet children(outsideDial)}
      {#each ties as tie (tie.id)}
        <g class={[tie.status, tie.mine && 'mine']} role="img" aria-label={describe(tie)}>
          <path class="line" d={tie.path} clip-path={outsideDial} />
          {#if tie.mine || tie.status === 'broken' || !isCrowd}
            <g transform="translate({tie.symbol.x} {tie.symbol.y}) scale({tie.mine ? 1 : 0.8})">
              <circle r="10" /><path class="symbol" d={SYMBOLS[tie.status]} />
            </g>
          {/if}
        </g>
      {/each}
    {/snippet}
  </RingLayer>
{/if}

<style>
  .mine {
    color: var(--good);
  }
  .mine.offered {
    color: var(--warn);
  }
  .broken {
    color: var(--bad);
  }
  .line {
    stroke: currentColor;
    stroke-width: 1.5;
  }
  g:not(.mine, .broken) > .line {
    stroke-opacity: 0.7;
  }
  .mine.active .line {
    stroke-width: 4;
  }
  .mine:not(.active) .line {
    stroke-width: 3;
  }
  .offered .line {
    stroke-dasharray: 0.1 7;
    stroke-width: 2.5;
  }
  .broken .line {
    stroke-dasharray: 12 9;
  }
  circle {
    fill: currentColor;
  }
  .symbol {
    stroke: var(--ground);
    stroke-width: 1.7;
  }
</style>
