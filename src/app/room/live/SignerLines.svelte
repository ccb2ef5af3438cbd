<script lang="ts">
  import { useApp } from '../../session/appContext.ts'
  import RingLayer from './RingLayer.svelte'
  import { dialRadius, type RingGeometry } from './ringLayout.ts'

  /**
   * Draws a line to the clock from each member of the committee that signed the newest final block. A
   * certificate ends at the first quorum, so the others are not marked as missing.
   */
  let { geometry }: { geometry: RingGeometry } = $props()
  const { session } = useApp()

  /** How far a line reaches from the clock's rim towards the member. */
  const REACH = 0.55

  const { positions, radius } = $derived(geometry)
  const path = $derived(
    (session.node.chain?.signers ?? [])
      .flatMap(signer => positions.get(signer) ?? [])
      .map(({ x, y }) => {
        const rim = (dialRadius(radius) + 6) / Math.hypot(x, y)
        const end = rim + REACH * (radius - rim)
        return `M${(x * rim).toFixed(1)} ${(y * rim).toFixed(1)}L${(x * end).toFixed(1)} ${(y * end).toFixed(1)}`
      })
      .join('')
  )
</script>

<RingLayer {...geometry}><path d={path} /></RingLayer>

<style>
  path {
    stroke: var(--good);
    stroke-width: 2.5;
  }
</style>
