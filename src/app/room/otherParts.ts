/** What the room's screens show of the class, the course and testnets. The shell provides it, since they lie above. */
import { createContext, type Component } from 'svelte'
import type { Status } from '#shared/views/status'
import type { Session } from '../session/session.svelte.ts'

type LazyComponent = () => Promise<{ default: Component }>

interface OtherParts {
  continueCourse: LazyComponent
  joinClassForm: LazyComponent
  goToClassForm: LazyComponent
  notices: LazyComponent
  nextClass(): Promise<{ joinNextClass(session: Session, status: Status): Promise<void> }>
  testnet(): Promise<{ openTestnet(session: Session): { problem: string; joinChaos(): Promise<unknown> } }>
}

export const [useOtherParts, provideOtherParts] = createContext<OtherParts>()
