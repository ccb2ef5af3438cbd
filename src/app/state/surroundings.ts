import type { StartOptions } from '../../bridge/api'
import type { Backend } from '../../bridge/client'
import type { FamilyRules } from '../../bridge/views'
import type { Bootstrap } from '../bootstrap'
import type { RtcWire } from '../rtcWire'
import type { AgentPrograms } from './node/agentPrograms'
import type { Settings } from './settings.svelte'

/** What the page lends to a session: everything that touches the browser. */
export interface Surroundings {
  backend: Backend
  bootstrap(): Promise<Bootstrap>
  rtcWire(): Promise<RtcWire | null>
  page: StartOptions['page']
  settings: Settings
  /** Loads what this browser remembers of agents when a node is started, never before. */
  programs(): Promise<AgentPrograms>
  /** Asks the browser not to clear this site's data by itself; null where it has no such promise. */
  keepData: (() => Promise<boolean>) | null
  seed: number
  /** A small device, or one that is asked to save data: it starts as a light node. */
  small: boolean
  /** Family and mode that the address asks for; null: those chosen last. */
  rules: FamilyRules | null
}
