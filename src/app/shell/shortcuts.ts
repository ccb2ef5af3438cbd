/**
 * Handles single-key shortcuts. The user can turn them off, and they never fire in a text field or
 * dialog (WCAG 2.1.4).
 */
import type { App } from './appContext'
import { NAV_ENTRIES } from './screenTable'

export function onShortcut(event: KeyboardEvent, app: App): void {
  if (!app.session.settings.shortcuts || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey)
    return
  // The code editor is in a shadow root, so `event.target` would be its host element.
  const target = event.composedPath()[0] as HTMLElement
  if (target.closest('input, select, textarea, dialog, [contenteditable="true"]')) return
  const link = NAV_ENTRIES.flatMap(({ links }) => links).find(({ key }) => key === event.key)
  if (event.key === '?') app.overlay.open = 'help'
  else if (link !== undefined) app.router.go(link.href)
  // Space toggles the simulation, unless the focus is on a control that handles Space itself.
  else if (
    event.key === ' ' &&
    (app.router.route.screen === 'experiment' || (!app.session.live && app.router.route.screen === 'now')) &&
    !target.closest('button, a, summary, [tabindex="0"]')
  ) {
    event.preventDefault()
    void app.session.simulation.play(!app.session.sim.playing)
  }
}
