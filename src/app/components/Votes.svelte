<script lang="ts">
  import type { Hex, Pulse } from '../../bridge/views'
  import type { Place } from '../logic/ring'
  import { glide } from '../motion'
  import type { NodeState } from '../state/nodeState.svelte'

  /**
   * Animates each vote as a dot that moves to the centre of the ring, where the count is shown as
   * text.
   */
  let { view, places, radius, isStill }: { view: NodeState; places: ReadonlyMap<Hex, Place>; radius: number; isStill: () => boolean } = $props()

  /** Slow enough to follow by eye, and fast enough to arrive before the block is final. */
  const FLIGHT_MS = 260

  const dots = $derived([...places.keys()].map(voter => ({ voter, ...view.markOf(voter) })))

  /**
   * Animates the first round of votes. The second round would look the same, so it is not shown.
   */
  function fly(sky: HTMLElement, pulses: readonly Pulse[]) {
    const voters = new Set(pulses.filter(({ kind, lost }) => !lost && kind === 'vote').map(({ from }) => from))
    for (const [i, { voter }] of dots.entries()) {
      const [from, dot] = [places.get(voter), sky.children[i]]
      // A voter that joined in this same update has no dot yet.
      if (from && dot && voters.has(voter))
        glide(dot, left => ({ transform: `translate(${left * from.x * radius}px, ${left * from.y * radius}px)`, opacity: left }), FLIGHT_MS)
    }
  }
  const watch = (sky: HTMLElement) =>
    view.onPulses(pulses => {
      if (!isStill()) fly(sky, pulses)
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
