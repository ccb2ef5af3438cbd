import { relayAddressAt } from '#shared/serverUrl'
import { createBootstrap, NO_SERVER } from '../../session/bootstrap.ts'
import { declaredServer } from '../../session/declaredServer.ts'
import type { Session } from '../../session/session.svelte.ts'
import { clockRow, directLinksRow, pageRow, storageRow, webSocketRow, type Row, type RowName } from './checkRows.ts'
import { diagnoseServerLink, type LinkDiagnosis } from './diagnoseServerLink.ts'
import { probeStorage, probeWebRtc, type StorageProbe, type WebRtcOutcome } from './probeDevice.ts'
import { probePage, type PageProbe } from './probePage.ts'
import { serverLink } from './serverLink.svelte.ts'

/** Runs the measurements of the connection check. It needs no node, but uses one that is running. */
export class ConnectionCheck {
  readonly #session: Session
  readonly #server = declaredServer()
  readonly #bootstrap = createBootstrap(this.#server, location.protocol === 'https:')
  #page = $state.raw<PageProbe>()
  #link = $state.raw<LinkDiagnosis | null>()
  #webRtc = $state.raw<WebRtcOutcome>()
  #storage = $state.raw<StorageProbe>()
  isRunning = $state(false)

  constructor(session: Session) {
    this.#session = session
  }

  /** A row is undefined while it is being measured. */
  get rows(): Record<RowName, Row | undefined> {
    const { live, node, settings } = this.#session
    const page = this.#page && pageRow(this.#page, location.host)
    const link = this.#link
    return {
      page,
      webSocket: page && link !== undefined ? webSocketRow(link, page, settings.transports.relay) : undefined,
      directLinks: this.#webRtc && directLinksRow(this.#webRtc, live ? node.peers : [], settings.transports.webrtc),
      storage: this.#storage && storageRow(this.#storage),
      clock: this.#page && clockRow(this.#page.clockAheadMs)
    }
  }

  async run(): Promise<void> {
    if (this.isRunning) return
    this.isRunning = true
    this.#page = this.#link = this.#webRtc = this.#storage = undefined
    await Promise.all([
      this.#checkServer(),
      probeWebRtc().then(outcome => (this.#webRtc = outcome)),
      probeStorage().then(probe => (this.#storage = probe))
    ])
    this.isRunning = false
  }

  async #checkServer(): Promise<void> {
    const { kind, folder } = this.#server
    this.#page = await probePage(document.baseURI, kind === 'own')
    const link = await diagnoseServerLink(await this.#findRelays(this.#page), folder.href)
    // The probe is too short to see a network that cuts connections after several seconds.
    this.#link = link?.problem === null && serverLink.problem === 'cut' ? { ...link, problem: 'cut' } : link
  }

  /** Returns the relays of the running node, or else those that a node would be given. */
  async #findRelays({ outcome }: PageProbe): Promise<string[]> {
    const { live, node, settings } = this.#session
    if (live && node.info !== null && node.info.relays.length > 0) return node.info.relays.map(({ address }) => address)
    const { relays } = outcome === 'server' || outcome === 'static' ? await this.#bootstrap() : NO_SERVER
    const expected = this.#server.kind === 'unknown' ? [] : [relayAddressAt(this.#server.folder)]
    return [...(settings.room?.relays ?? []), ...(relays.length > 0 ? relays : expected)]
  }
}
