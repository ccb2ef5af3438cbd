/** Tells this tab's nodes when the page is hidden, and has them step aside if it may then be suspended. */
import type { ExtraNodes } from './extraNodes.svelte.ts'
import type { NodeClient } from './nodeClient.ts'

interface TabNodes extends NodeClient {
  readonly extras: ExtraNodes | null
  readonly standIns: ExtraNodes | null
}

export class PageVisibility {
  isVisible = true
  readonly #node: TabNodes
  readonly #suspendsHiddenPages: boolean

  constructor(node: TabNodes, suspendsHiddenPages: boolean) {
    this.#node = node
    this.#suspendsHiddenPages = suspendsHiddenPages
  }

  async set(visible: boolean): Promise<void> {
    this.isVisible = visible
    if (this.#suspendsHiddenPages) this.#stepAside(!visible)
    // A suspended stand-in could not give its identity back.
    if (this.mayBeSuspended) this.#node.standIns?.terminateAll()
    this.#node.extras?.setVisible(visible)
    await this.#node.query(api => api.setVisible(visible))
  }

  /** Whether the page is hidden on a device that may then suspend it without warning. */
  get mayBeSuspended(): boolean {
    return this.#suspendsHiddenPages && !this.isVisible
  }

  /** A tab that holds the room's authority is suspended with all its nodes, so none of them steps aside. */
  #stepAside(isAside: boolean): void {
    if (isAside && this.#node.view.status?.room.authority?.mine === true) return
    void this.#node.query(api => api.stepAside(isAside))
    this.#node.extras?.stepAside(isAside)
  }
}
