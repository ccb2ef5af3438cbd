import type { Transport } from '#shared/views/network'
import type { ServerLink } from './serverLink.svelte.ts'

/** How long a node may be without its server before the cause is sought. A dial takes less. */
export const GRACE_MS = 2000
/** The pause between diagnoses, which keeps a blocked class from flooding the network. */
export const DIAGNOSIS_INTERVAL_MS = 5000
/** A link that has lasted this long is stable. One that ends sooner was cut. */
export const STABLE_LINK_MS = 15_000
/** This many cut links in a row mean that the network cuts them, and not a restart. */
const MAX_CUT_LINKS = 3

/** Follows a node's link to its server, and finds the cause while that link is missing. */
export class ServerLinkMonitor {
  readonly #diagnose: () => Promise<ServerLink['problem']>
  #linkedAt: number | null = null
  #cutLinks = 0
  #problem: ServerLink['problem'] = 'connecting'
  #nextDiagnosisAt: number | null = null
  #isDiagnosing = false
  /** Counts the links so far, so that a diagnosis from before the latest one is discarded. */
  #links = 0
  /** The previous diagnosis since the link was lost, or undefined if there is none. */
  #previous: ServerLink['problem'] | undefined

  /**
   * @param diagnose resolves to null if a WebSocket to the server works, or to `connecting` if it is
   *   so slow that the node may need longer; must not reject
   */
  constructor(diagnose: () => Promise<ServerLink['problem']>) {
    this.#diagnose = diagnose
  }

  /** Call it several times a second with the node's peers and a monotonic time. */
  observe(peers: readonly { transport: Transport }[], now: number): ServerLink {
    const has = (wanted: Transport): boolean => peers.some(({ transport }) => transport === wanted)
    if (has('websocket')) this.#observeLinked(now)
    else this.#observeUnlinked(now)
    const isExplained = this.#problem !== null && this.#problem !== 'connecting'
    const problem = !isExplained && this.#cutLinks >= MAX_CUT_LINKS ? 'cut' : this.#problem
    return { problem, isIsolated: problem !== null && !has('webrtc') }
  }

  #observeLinked(now: number): void {
    if (this.#linkedAt === null) this.#links++
    this.#linkedAt ??= now
    if (now - this.#linkedAt >= STABLE_LINK_MS) this.#cutLinks = 0
    this.#problem = this.#nextDiagnosisAt = null
    this.#previous = undefined
  }

  #observeUnlinked(now: number): void {
    if (this.#linkedAt !== null) {
      if (now - this.#linkedAt < STABLE_LINK_MS) this.#cutLinks++
      this.#linkedAt = null
      this.#problem = 'connecting'
    }
    if (this.#isDiagnosing) return
    this.#nextDiagnosisAt ??= now + (this.#previous === undefined ? GRACE_MS : DIAGNOSIS_INTERVAL_MS)
    if (now >= this.#nextDiagnosisAt) void this.#runDiagnosis()
  }

  async #runDiagnosis(): Promise<void> {
    const links = this.#links
    this.#isDiagnosing = true
    const problem = await this.#diagnose()
    this.#isDiagnosing = false
    this.#nextDiagnosisAt = null
    if (links !== this.#links) return
    // When a WebSocket works, the node's next dial should too. If it still has no link at the next
    // diagnosis, the network is not the cause: the server may host another room.
    this.#problem = problem ?? (this.#previous === null ? null : 'connecting')
    this.#previous = problem
  }
}
