/** Tells the class that this device has been away, so that it does not blame the missing votes on overload. */
import { suspendsHiddenPages } from '#app/session/node/hiddenPages'

/** How long a return is reported. The first messages after it may be lost. */
const REPORTED_MS = 5000

/** Loading the page counts as a return. */
let returnedAt = Date.now()
const stepsAside = suspendsHiddenPages(navigator)
if (stepsAside) document.addEventListener('visibilitychange', () => (returnedAt = Date.now()))

/** Whether this is a phone's hidden page, which may run for minutes although its student sees nothing. */
export const isAway = (): boolean => stepsAside && document.hidden

export const wasJustAway = (): boolean => isAway() || Date.now() - returnedAt < REPORTED_MS
