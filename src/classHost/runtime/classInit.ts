/** What a server or a tab gives to the `ClassHost` that it runs. */
import type { TransactionIntent } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { ClassBoard } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import type { Signer } from '#core/crypto/ed25519'
import type { HostNode } from '../roomSnapshot.ts'
import type { ClassStorage } from './classRecord.ts'
import type { MATCH_HOSTING } from './matchHosting.ts'
import type { SimulatedNodes } from './simulatedClass.ts'

/** The operations that a class can perform on the host's node. */
export interface HostControls {
  signer: Signer
  /** Suspends the node so that it neither sends nor receives messages, or resumes it. */
  setSuspended(on: boolean): void
  /**
   * Cuts the node off from these keys and holds back its recovery, or ends both if given null. Only the
   * room's anchor votes in a split (R23), and only a server can be one.
   */
  setSplit?(cutOff: readonly Hex[] | null): void
  submit(intent: TransactionIntent): Promise<ApiResult<unknown>>
  forceRestart(): Promise<ApiResult<unknown>>
}

export interface ClassInit {
  node: () => HostNode | null
  controls: () => HostControls | null
  /** Returns whether `secret` matches the secret in the teacher's link. */
  isTeacher: (secret: string) => boolean
  /** Returns whether a projector view with this key is the teacher's. */
  isProjectorKey: (key: string) => boolean
  /** False if only the pages of the host's own browser can reach the class. */
  needsCode: boolean
  /**
   * Returns the page's address as a user would type it, or an empty string if students need no
   * address.
   */
  address: () => string
  /** Chooses and stores the address that the class shows. A host without addresses omits it. */
  chooseAddress?: (address: string | null) => Promise<ApiFailure | null>
  now: () => number
  /**
   * Calls `callback` at a fixed interval.
   * @returns a function that stops the timer
   */
  every: (ms: number, callback: () => void) => () => void
  /** Returns an unpredictable integer below the given bound. */
  draw: (below: number) => number
  /** Returns an unguessable session token. */
  token: () => string
  file: ClassStorage
  /** Reports an exception in the host's own timer, which must not stop the node that it shares. */
  onError: (error: unknown) => void
  /**
   * Replaces this room with a new one.
   * @returns null, or the cause and the remedy if the old room continues instead
   */
  next: () => Promise<string | null>
  /** Returns the runner of simulated students. A host that cannot run any omits it. */
  simulated?: () => SimulatedNodes | null
  /** Returns the application that the teacher shows in this room. A host that keeps none omits it. */
  shownApp?: (networkId: Hex) => ClassBoard['app']
  /** Deletes the applications that these keys have offered. A host that keeps none omits it. */
  eraseOffers?: (keys: readonly Hex[]) => Promise<ApiFailure | null>
  /** A host that holds no matches omits it. */
  matches?: typeof MATCH_HOSTING
}
