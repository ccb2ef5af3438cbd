<script lang="ts">
  import type { Hex } from '#shared/hex'
  import type { MessagePulse } from '#shared/views/network'
  import type { RingPosition } from './ringLayout.ts'
  import { glide } from '../../session/motion.ts'
  import type { NodeState } from '../../session/nodeState.svelte.ts'

  /**
   * Animates each vote as a dot that moves to the centre of the ring, where the count is shown as
   * text.
   */
  let {
    view,
    positions,
    radius,
    isStatic
  }: { view: NodeState; positions: ReadonlyMap<Hex, RingPosition>; radius: number; isStatic: () => boolean } = $props()

  /**
   * How long a vote's dot takes to reach the centre. It is slow enough to follow by eye, and fast
   * enough to arrive before the block is final.
   */
  const FLIGHT_MS = 260

  const dots = $derived([...positions.keys()].map(voter => ({ voter, ...view.avatarOf(voter) })))

  /** Animates the first-phase votes. The second phase would look the same, so it is not shown. */
  function animateVotes(container: HTMLElement, messages: readonly MessagePulse[]) {
    const voters = new Set(messages.filter(({ kind, lost }) => !lost && kind === 'vote').map(({ from }) => from))
    for (const [i, { voter }] of dots.entries()) {
      const [from, dot] = [positions.get(voter), container.children[i]]
      // A voter that joined in this same update has no dot yet.
      if (from && dot && voters.has(voter))
        glide(
          dot,
          fraction => ({
            transform: `translate(${fraction * from.x * radius}px, ${fraction * from.y * radius}px)`,
            opacity: fraction
          }),
          FLIGHT_MS
        )
    }
  }
  const watch = (container: HTMLElement) =>
    view.onMessages(messages => {
      if (!isStatic()) animateVotes(container, messages)
    })
</script>

<div aria-hidden="true" {@attach watch}>
  {#each dots as { voter, deep, fill } (voter)}<i style:--deep={deep} style:--fill={fill}></i>{/each}
</div>

<style>
  div {
    position: absolute;
    inset: 50% auto auto 50%;
  }
  /* Every dot stays in the DOM, so a vote changes only the position and opacity of its dot. */
  i {
    position: absolute;
    inset: -4px;
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: light-dark(var(--deep), var(--fill));
    opacity: 0;
  }
</style>
