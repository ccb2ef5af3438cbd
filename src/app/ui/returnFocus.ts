/**
 * Moves the focus from `origin` to `target` when slow work has ended. A user who has moved on keeps their place, because
 * their next key would otherwise press `target`.
 */
export function returnFocus(
  target: HTMLElement | null | undefined,
  origin: Element | null,
  options?: FocusOptions
): void {
  if (!target) return
  const focused = document.activeElement
  // The focus falls to an ancestor if its element is removed, or if Safari's user clicks a button.
  const isUnclaimed = focused === null || focused.contains(target)
  if (isUnclaimed || origin?.contains(focused) === true) target.focus(options)
}
