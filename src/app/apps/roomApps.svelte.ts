import { EXAMPLE_APPS } from '#shared/apps/apps'
import type { RoomApp } from '#shared/apps/apps'
import { declaredServer } from '../session/declaredServer.ts'
import type { Session } from '../session/session.svelte.ts'
import { fetchAppList } from './appRequests.ts'

/** How often the list is fetched, so that a reset or a withdrawal reaches an open application. */
const POLL_MS = 5000

/** The room's applications, which are kept current while the component that creates this is mounted. */
export class RoomApps {
  /** Null until the first request has ended. */
  items = $state.raw<readonly RoomApp[] | null>(null)
  isServerLost = $state(false)

  constructor(session: Session) {
    $effect(() => {
      const hasServer = declaredServer().kind !== 'unknown' || session.tab.server?.networkId != null
      if (!hasServer) {
        this.items = EXAMPLE_APPS
        return undefined
      }
      void this.#fetch()
      const timer = setInterval(() => void this.#fetch(), POLL_MS)
      return () => clearInterval(timer)
    })
  }

  async #fetch(): Promise<void> {
    const list = await fetchAppList()
    this.isServerLost = !list.ok
    this.items = list.ok ? list.value.items : (this.items ?? EXAMPLE_APPS)
  }
}
