<script lang="ts">
  import type { Hex, Pulse } from '../../bridge/views'
  import type { NodeState } from '../state/nodeState.svelte'
  import type { Place } from '../logic/ring'
  import { Flights, STILL_STEP_MS } from '../flights'
  import { PULSE_MARGIN } from '../ringPainter'

  /**
   * Animates the messages in flight between nodes. The canvas is decorative, because the nodes
   * above it give the same information as text. When `isStatic` returns true, it draws whole lines
   * instead of moving dots.
   */
  let {
    view,
    places,
    radius,
    seen,
    still,
    ondropped
  }: { view: NodeState; places: ReadonlyMap<Hex, Place>; radius: number; seen: boolean; still: () => boolean; ondropped: (count: number) => void } = $props()

  /**
   * Bounds on how long a message is shown. A direct connection takes only a few milliseconds, which
   * is too short to see.
   */
  const PULSE_MIN_MS = 520
  const PULSE_MAX_MS = 2500

  const isDark = () => {
    const chosen = document.documentElement.dataset.theme
    return chosen ? chosen === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches
  }

  function take(flights: Flights, pulses: readonly Pulse[], dropped: number) {
    const now = performance.now()
    const tone = isDark() ? 'fill' : 'deep'
    let lost = dropped
    for (const pulse of pulses) {
      const from = places.get(pulse.from)
      const targets = pulse.to === '*' ? [...places.keys()].filter(key => key !== pulse.from) : [pulse.to]
      const ms = Math.min(PULSE_MAX_MS, Math.max(still() ? 2 * STILL_STEP_MS : PULSE_MIN_MS, (pulse.arriveAt - pulse.sentAt) / view.pace))
      for (const target of targets) {
        const to = places.get(target)
        if (!from || !to) continue
        if (!flights.add({ from, to, kind: pulse.kind, lost: pulse.lost, startedAt: now, ms, hue: view.markOf(pulse.from)[tone] })) lost++
      }
    }
    if (lost > 0) ondropped(lost)
  }

  function fly(canvas: HTMLCanvasElement) {
    const flights = new Flights(canvas, () => ({ radius, still: still() }))
    const stopListening = view.onPulses((pulses, dropped) => {
      if (seen) take(flights, pulses, dropped)
    })
    return () => {
      stopListening()
      flights.stop()
    }
  }
</script>

<canvas aria-hidden="true" style:width="{2 * (radius + PULSE_MARGIN)}px" {@attach fly}></canvas>

<style>
  canvas {
    position: absolute;
    inset: 50% auto auto 50%;
    translate: -50% -50%;
    aspect-ratio: 1;
    pointer-events: none;
    /*
     * A canvas cannot resolve `light-dark()`, so the painter reads the colour for lost messages
     * from this element's computed style.
     */
    color: var(--bad);
  }
</style>
