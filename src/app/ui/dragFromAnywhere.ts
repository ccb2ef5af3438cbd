/** How far a finger must move sideways before it counts as a drag, and not as a tap or a scroll. */
const MIN_DRAG_PX = 6
/** Half the width of a native thumb, whose centre stops this far from each end of the track. */
const THUMB_RADIUS_PX = 8

/**
 * An attachment that lets a finger drag a range input from any point. iOS starts a drag only on the
 * thumb, which nobody can aim at in an invisible input. The input needs `touch-action: pan-y`.
 */
export function dragFromAnywhere(input: HTMLInputElement): () => void {
  let touch: { x: number; y: number; isDragging: boolean } | null = null

  function press({ pointerType, isPrimary, clientX, clientY }: PointerEvent): void {
    if (isPrimary) touch = pointerType === 'mouse' ? null : { x: clientX, y: clientY, isDragging: false }
  }

  function move({ isPrimary, clientX, clientY }: PointerEvent): void {
    if (touch === null || !isPrimary || input.disabled) return
    touch.isDragging ||= Math.abs(clientX - touch.x) >= Math.max(MIN_DRAG_PX, Math.abs(clientY - touch.y))
    if (!touch.isDragging) return
    const { left, width } = input.getBoundingClientRect()
    const share = (clientX - left - THUMB_RADIUS_PX) / (width - 2 * THUMB_RADIUS_PX)
    const [min, max, before] = [Number(input.min), Number(input.max), input.value]
    // The input clamps the value and rounds it to a step.
    input.valueAsNumber = min + share * (max - min)
    if (input.value !== before) input.dispatchEvent(new Event('input', { bubbles: true }))
  }

  const listening = new AbortController()
  const { signal } = listening
  input.addEventListener('pointerdown', press, { signal })
  input.addEventListener('pointermove', move, { signal })
  for (const type of ['pointerup', 'pointercancel']) input.addEventListener(type, () => (touch = null), { signal })
  return () => listening.abort()
}
