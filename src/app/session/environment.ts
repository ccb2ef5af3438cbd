import type { StartOptions } from '#shared/api'
import type { Backend } from '#shared/workers/client'
import type { FamilyRules } from '#shared/views/room'
import type { Bootstrap, KeepWaiting } from './bootstrap.ts'
import type { RtcWire } from './rtcWire.ts'
import type { AgentPrograms } from './node/agentPrograms.ts'
import type { Settings } from './settings.svelte.ts'

/** Whether the page belongs to a class, which is meeting or which its student is waiting for. */
export type ClassPresence = 'none' | 'class' | 'unknown'

/** The browser-dependent services that a session needs, injected so that tests can replace them. */
export interface SessionEnvironment {
  backend: Backend
  /** Without `keepWaiting`, a failed request is not repeated. */
  bootstrap(keepWaiting?: KeepWaiting): Promise<Bootstrap>
  rtcWire(): Promise<RtcWire | null>
  page: StartOptions['page']
  settings: Settings
  /** Loads the stored agent programs. It is not called until a node starts. */
  programs(): Promise<AgentPrograms>
  /** Asks the browser not to evict this site's data. Null if the browser has no such API. */
  requestPersistence: (() => Promise<boolean>) | null
  seed: number
  /**
   * Whether the device is a phone or is set to save data. Outside a class, such a device starts as a
   * light node.
   */
  isSmallDevice: boolean
  /** Whether the device suspends a hidden page, whose node then steps aside. */
  suspendsHiddenPages: boolean
  /** Asks the server for the network id of its running class. Resolves to null if this page is in none. */
  findClass(): Promise<string | null>
  /** Asks afresh, and never rejects. A name may reach the chain of the server's room only if the result is `none`. */
  classPresence(): Promise<ClassPresence>
  /** Asks the server for the height of its newest block. Resolves to 0 if it does not answer. */
  roomHeight(): Promise<number>
  /**
   * The consensus family and its variant (mode) that the URL names. If null, the user's last choice
   * applies.
   */
  rules: FamilyRules | null
}
