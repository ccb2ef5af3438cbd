/** What every component may reach: one session, one router, one voice. Set once by App.svelte. */
import { createContext } from 'svelte'
import type { Announcer } from './state/announcer.svelte'
import type { PageClock } from './state/pageClock.svelte'
import type { Router } from './state/router.svelte'
import type { Session } from './state/session.svelte'
import type { Question } from './why/question'

export interface App {
  session: Session
  router: Router
  announcer: Announcer
  clock: PageClock
  /** What is open above the page, if anything. */
  overlay: Overlay
}

/** Dialogs that more than one component opens. */
export interface Overlay {
  open: 'help' | 'invite' | 'family' | 'admit' | 'reanchor' | 'newRoom' | 'why' | null
  /** What `why` is about, and in which room it was asked: the real one, or the practice room. */
  question: { about: Question; session: Session } | null
  /** Parts of the page that somebody wanted and that could not be loaded since this screen was opened: why is said above the screen. */
  lacks: number
}

export const [useApp, provideApp] = createContext<App>()
