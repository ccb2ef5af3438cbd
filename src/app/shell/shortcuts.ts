/**
 * Handles single-key shortcuts. The user can turn them off, and they never fire in a text field or
 * dialog (WCAG 2.1.4), or beside an application.
 */
import type { App } from '../session/appContext.ts'
import { TAB_HREFS } from '../session/navigation/sections.ts'

/** The address that each key opens. A released key keeps its meaning. */
const SCREEN_KEYS = new Map([
  ['1', TAB_HREFS.live],
  ['2', TAB_HREFS.blocks],
  ['4', TAB_HREFS.memes],
  ['5', TAB_HREFS.allies],
  ['6', '#/proof'],
  ['7', '#/chain?open=turns'],
  ['9', TAB_HREFS.course],
  ['e', TAB_HREFS.simulator],
  ['0', TAB_HREFS.simulator],
  ['t', TAB_HREFS.testnet],
  ['y', TAB_HREFS.account],
  ['8', TAB_HREFS.agent],
  ['3', TAB_HREFS.node]
])

export function onShortcut(event: KeyboardEvent, app: App): void {
  if (!app.session.settings.shortcuts || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey)
    return
  // The keys are meant for the application, even if a click beside it has taken its focus.
  if (document.querySelector('.app-frame') !== null) return
  // The code editor is in a shadow root, so `event.target` would be its host element.
  const target = event.composedPath()[0] as HTMLElement
  if (target.closest('input, select, textarea, dialog, [contenteditable="true"]')) return
  const href = SCREEN_KEYS.get(event.key)
  if (event.key === '?') app.overlay.open = 'help'
  else if (href !== undefined) app.router.go(href)
  // Space toggles the simulation, unless the focus is on a control that handles Space itself.
  else if (
    event.key === ' ' &&
    !app.session.live &&
    app.router.route.screen === 'now' &&
    !target.closest('button, a, summary, [tabindex="0"]')
  ) {
    event.preventDefault()
    void app.session.simulation.play(!app.session.sim.playing)
  }
}
