<script lang="ts">
  import type { Hex } from '../../../bridge/hex'
  import type { MessagePulse } from '../../../bridge/views/network'
  import type { NodeState } from '../../session/nodeState.svelte'
  import type { RingPosition } from './ringLayout'
  import { MessageAnimator, STATIC_REFRESH_MS } from './messageAnimator'
  import { DOT_MARGIN_PX } from './ringPainter'

  /**
   * Animates the messages in flight between nodes. The canvas is decorative, because the nodes
   * above it give the same information as text. When `isStatic` returns true, it draws whole lines
   * instead of moving dots.
   */
  let {
    view,
    positions,
    radius,
    isVisible,
    isStatic,
    ondropped
  }: {
    view: NodeState
    positions: ReadonlyMap<Hex, RingPosition>
    radius: number
    isVisible: boolean
    isStatic: () => boolean
    ondropped: (count: number) => void
  } = $props()

  /**
   * Bounds on how long a message is shown. A direct connection takes only a few milliseconds, which
   * is too short to see.
   */
  const MIN_FLIGHT_MS = 520
  const MAX_FLIGHT_MS = 2500

  const isDark = () => {
    const chosen = document.documentElement.dataset.theme
    return chosen ? chosen === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches
  }

  function addMessages(animator: MessageAnimator, messages: readonly MessagePulse[], dropped: number) {
    const now = performance.now()
    const tone = isDark() ? 'fill' : 'deep'
    let droppedCount = dropped
    for (const message of messages) {
      const from = positions.get(message.from)
      const targets = message.to === '*' ? [...positions.keys()].filter(key => key !== message.from) : [message.to]
      const ms = Math.min(
        MAX_FLIGHT_MS,
        Math.max(isStatic() ? 2 * STATIC_REFRESH_MS : MIN_FLIGHT_MS, (message.arriveAt - message.sentAt) / view.speed)
      )
      for (const target of targets) {
        const to = positions.get(target)
        if (!from || !to) continue
        if (
          !animator.add({
            from,
            to,
            kind: message.kind,
            lost: message.lost,
            startedAt: now,
            ms,
            hue: view.avatarOf(message.from)[tone]
          })
        )
          droppedCount++
      }
    }
    if (droppedCount > 0) ondropped(droppedCount)
  }

  function attachAnimator(canvas: HTMLCanvasElement) {
    const animator = new MessageAnimator(canvas, () => ({ radius, isStatic: isStatic() }))
    const stopListening = view.onMessages((messages, dropped) => {
      if (isVisible) addMessages(animator, messages, dropped)
    })
    return () => {
      stopListening()
      animator.stop()
    }
  }
</script>

<canvas aria-hidden="true" style:width="{2 * (radius + DOT_MARGIN_PX)}px" {@attach attachAnimator}></canvas>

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
