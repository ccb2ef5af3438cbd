<script lang="ts">
  import { untrack } from 'svelte'
  import { useApp } from '#app/session/appContext'
  import type { RingGeometry, RingNode } from '../ringLayout.ts'
  import { badgePlaces } from './badgePlaces.ts'
  import Emblem from './Emblem.svelte'
  import { BADGE_SIZE } from './emblems.ts'
  import type { LivePicture } from './livePicture.svelte.ts'

  /** Draws beside each node what it brings to the round, such as its ticket or its disk. */
  let { picture, geometry, nodes }: { picture: LivePicture; geometry: RingGeometry; nodes: readonly RingNode[] } =
    $props()

  const { session } = useApp()

  const seats = $derived(
    new Map(
      nodes.map(({ publicKey, name, kind, mine }) => {
        const isOwn = mine && session.live
        return [publicKey, { name, hasRole: isOwn || kind !== null, hasHalo: isOwn }]
      })
    )
  )
  /** The ring rebuilds its nodes with every status, but the search for places is repeated only if the layout differs. */
  const layout = $derived(JSON.stringify([[...seats], [...geometry.positions.values()], geometry]))
  const places = $derived.by(() => {
    void layout
    return untrack(() => badgePlaces(geometry, publicKey => seats.get(publicKey)!))
  })
</script>

{#each places as [publicKey, { x, y, halfWidth }] (publicKey)}
  {const marks = $derived(picture.drawing.badges.get(publicKey))}
  {#if marks}
    <div
      data-testid="badge"
      style:transform="translate({Math.round(x - halfWidth)}px, {Math.round(y - halfWidth)}px)"
      style:width="{2 * halfWidth}px"
    >
      <Emblem {marks} size={[BADGE_SIZE, BADGE_SIZE]} />
    </div>
  {/if}
{/each}

<style>
  div {
    contain: size layout;
    position: absolute;
    inset: 50% auto auto 50%;
    aspect-ratio: 1;
    pointer-events: none;
  }
</style>
