/**
 * Defines the Svelte context that gives every component the session, router and announcer.
 * App.svelte sets it once.
 */
import { createContext } from 'svelte'
import type { Announcer } from './announcer.svelte.ts'
import type { PageClock } from './pageClock.svelte.ts'
import type { Router } from './navigation/router.svelte.ts'
import type { Session } from './session.svelte.ts'
import type { Avatar } from './avatars/avatars.ts'
import type { Question } from './question.ts'

export interface App {
  session: Session
  router: Router
  announcer: Announcer
  clock: PageClock
  /** The dialog that is currently open, if any. */
  overlay: Overlay
  /** Replaces the session's avatars, for simulated nodes that have no public key. */
  avatarOf?: (node: string) => Avatar
}

/** The state of the dialogs that more than one component can open. */
export interface Overlay {
  open: 'help' | 'invite' | 'family' | 'admit' | 'forceRestart' | 'newRoom' | 'why' | null
  /** The question for the `why` panel. */
  question: Question | null
  /**
   * The number of requested modules that have failed to load since the last navigation. While it is
   * positive, a banner above the screen explains the cause.
   */
  loadFailures: number
}

export const [useApp, provideApp] = createContext<App>()

/** Returns the function that finds a node's avatar in this part of the page. */
export function useAvatars(): (node: string) => Avatar {
  const { avatarOf, session } = useApp()
  return avatarOf ?? (publicKey => session.view.avatarOf(publicKey))
}
