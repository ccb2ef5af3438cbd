/**
 * Decides which address the server advertises. The terminal, the projector view and the QR codes
 * all take it from here. It follows the machine from one network to the next.
 */
import { lookup } from 'node:dns/promises'
import { readFile, rm } from 'node:fs/promises'
import { isIP } from 'node:net'
import { hostname } from 'node:os'
import { join } from 'node:path'
import type { ApiFailure } from '#shared/apiResult'
import type { AddressChoice, ClassAddress } from '#shared/classroom/classAddress'
import type { ServerOptions } from '../serverOptions.ts'
import { describeWriteFailure, syncFolderIfPossible, writeAtomically } from '#platform/server/atomicFile'
import { retryWhileLocked } from '#platform/server/lockedFiles'
import { printError } from '#platform/server/output'
import { notSaved } from '../data/notSaved.ts'
import { hostAddresses, isLoopbackHost, listensEverywhere, localHost, urlHost } from './hostAddresses.ts'
import type { HostAddress } from './hostAddresses.ts'
import { parsePageUrl, typedAddress } from './publicUrl.ts'
import { listAdapters, NO_ROUTING, readRouting } from './systemNetwork.ts'
import type { Adapters, Routing } from './systemNetwork.ts'

/** The file in the data folder that holds the teacher's choice. */
const FILE_NAME = 'address'
/** How often the adapters are listed. Node has no event for a change of network. */
const POLL_INTERVAL_MS = 2000
/**
 * For how many polls after a change the routing table is read. A route can appear later than its
 * address, but reading the table starts a process on macOS and Windows.
 */
const ROUTING_POLLS = 5

const UNKNOWN_ADDRESS: ApiFailure = {
  ok: false,
  code: 'unknown-address',
  message: 'The server does not have this address at the moment. Choose one from the list.'
}

export type AddressOptions = Pick<ServerOptions, 'host' | 'port' | 'publicUrl' | 'dataDirectory'>

export interface SystemNetwork {
  adapters: () => Adapters
  routing: () => Promise<Routing>
}

export interface Advertised extends Pick<ClassAddress, 'kind' | 'source' | 'offline'> {
  url: string
  /** Set if the server listens on one address, and the machine no longer has it. */
  isGone?: true
}

export class AdvertisedAddress {
  private readonly options: AddressOptions
  private readonly system: SystemNetwork
  #port: number
  #adapters: Adapters = {}
  #routing = NO_ROUTING
  #routingPollsLeft = 0
  #addresses: HostAddress[]
  #automatic: HostAddress
  /** The teacher's choice. It applies whenever the machine has that address. */
  #chosenHost: string | null = null
  #isNameOfLoopback = false
  #wasOnAdapter = false
  /** Resolves when the latest choice has been stored or refused. */
  #settled: Promise<unknown> = Promise.resolve()
  #timer: NodeJS.Timeout | undefined
  #reported = ''
  #listener: ((advertised: Advertised) => void) | null = null

  constructor(options: AddressOptions, system: SystemNetwork = { adapters: listAdapters, routing: readRouting }) {
    this.options = options
    this.system = system
    this.#port = options.port
    this.#addresses = hostAddresses(options.host, {}, NO_ROUTING)
    this.#automatic = this.#addresses[0]!
  }

  /** Chooses the first address, and follows the network until `stop` is called. */
  async start(boundPort: number): Promise<void> {
    const { host } = this.options
    this.#port = boundPort
    this.#chosenHost = (await readFile(this.#path, 'utf8').catch(() => null))?.trim() ?? null
    // Debian resolves the machine's own name to a loopback address.
    if (isIP(host) === 0 && !listensEverywhere(host))
      this.#isNameOfLoopback = await lookup(host).then(
        ({ address }) => isLoopbackHost(urlHost(address)),
        () => false
      )
    await this.refresh()
    this.#timer = setInterval(() => void this.refresh(), POLL_INTERVAL_MS).unref()
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer)
    this.#listener = null
    await this.#settled
  }

  /** Sets the function that is called whenever `current` changes. */
  onChange(listener: (advertised: Advertised) => void): void {
    this.#listener = listener
  }

  get current(): Advertised {
    const { host: listenHost, publicUrl } = this.options
    if (publicUrl !== undefined) return advertisedUrl(new URL(publicUrl), 'public-url')
    const chosen = this.#choices.find(({ host }) => host === this.#chosenHost)
    const { adapter, host, kind } = chosen ?? this.#automatic
    const advertised: Advertised = {
      url: this.#urlOf(host),
      kind: this.#isNameOfLoopback ? 'loopback' : kind,
      source: chosen === undefined ? 'automatic' : 'teacher'
    }
    if (!listensEverywhere(listenHost))
      return this.#wasOnAdapter && adapter === '' ? { ...advertised, isGone: true } : advertised
    const hasIpv6Network = hostAddresses('::', this.#adapters, this.#routing)[0]!.kind === 'network'
    if (kind !== 'network' && chosen === undefined && hasIpv6Network) return { ...advertised, offline: 'ipv6-only' }
    return kind === 'loopback' ? { ...advertised, offline: 'no-network' } : advertised
  }

  /** The server's other URLs, likeliest first. */
  get otherUrls(): string[] {
    const { url } = this.current
    return this.#addresses.map(({ host }) => this.#urlOf(host)).filter(other => other !== url)
  }

  /**
   * The URLs at which to open the teacher's screen. The first survives a change of network. The
   * second, if there is one, is for another device.
   */
  get teacherUrls(): string[] {
    const { host, publicUrl } = this.options
    return [...new Set([publicUrl ?? this.#urlOf(localHost(host)), this.current.url])]
  }

  get choices(): AddressChoice[] {
    return this.#choices.map(({ adapter, host, kind }) => ({ address: typedAddress(this.#urlOf(host)), adapter, kind }))
  }

  /**
   * Returns the address that a page should offer. A page that was opened through a proxy, a
   * forwarded port or a domain name offers its own address, unless the teacher has chosen one.
   * @param pageUrl the base URL that the page reports, which is untrusted
   */
  seenFrom(pageUrl: string): Omit<ClassAddress, 'choices'> {
    const page = parsePageUrl(pageUrl)
    const { current } = this
    const isIndirect = typeof page !== 'string' && current.source === 'automatic' && !this.#isDirect(page, current)
    const { url, kind, source, offline } = isIndirect ? advertisedUrl(page, 'page') : current
    const canMove = typeof page !== 'string' && this.#choices.some(({ host }) => this.#urlOf(host) === page.href)
    return {
      address: typedAddress(url),
      kind,
      source,
      ...(offline && { offline }),
      ...(canMove && { localUrl: this.#urlOf(localHost(this.options.host)) })
    }
  }

  /**
   * Stores the teacher's choice, and applies it once it is on the disk.
   * @param address one of `choices`, or null to choose automatically
   * @returns null, or the failure `unknown-address` or `not-saved`
   */
  async choose(address: unknown): Promise<ApiFailure | null> {
    const host = this.#choices.find(each => typedAddress(this.#urlOf(each.host)) === address)?.host ?? null
    if (host === null && address !== null) return UNKNOWN_ADDRESS
    const outcome = this.#settled.then(() => this.#storeChoice(host))
    this.#settled = outcome
    return outcome
  }

  async #storeChoice(host: string | null): Promise<ApiFailure | null> {
    try {
      if (host === null) {
        await retryWhileLocked(() => rm(this.#path, { force: true }))
        await syncFolderIfPossible(this.options.dataDirectory)
      } else await writeAtomically(this.#path, `${host}\n`)
    } catch (error) {
      printError(describeWriteFailure(this.#path, error, 'Check its folder and its permissions.'))
      return notSaved('The address', error)
    }
    this.#chosenHost = host
    this.#report()
    return null
  }

  /** Reads the machine's addresses again. */
  async refresh(): Promise<void> {
    const adapters = this.system.adapters()
    if (JSON.stringify(adapters) !== JSON.stringify(this.#adapters)) this.#routingPollsLeft = ROUTING_POLLS
    this.#adapters = adapters
    if (this.#routingPollsLeft > 0) {
      this.#routingPollsLeft--
      this.#routing = await this.system.routing()
    }
    this.#addresses = hostAddresses(this.options.host, this.#adapters, this.#routing)
    const best = this.#addresses[0]!
    // Keep an address that is as good as the best, so that plugging in a cable does not move a class.
    this.#automatic =
      this.#addresses.find(({ host, rank }) => host === this.#automatic.host && rank === best.rank) ?? best
    this.#wasOnAdapter ||= best.adapter !== ''
    this.#report()
  }

  #report(): void {
    const { current } = this
    const summary = JSON.stringify([current.url, current.offline, current.isGone])
    if (summary !== this.#reported) this.#listener?.(current)
    this.#reported = summary
  }

  #isDirect(page: URL, current: Advertised): boolean {
    // A proxy's or tunnel's loopback address is of no use to students if the server has a better one.
    if (isLoopbackHost(page.hostname) && current.kind !== 'loopback') return true
    if (page.protocol !== 'http:' || page.pathname !== '/') return false
    const isSamePort = Number(page.port || 80) === this.#port
    if (isLoopbackHost(page.hostname)) return isSamePort
    // Many phones cannot resolve the machine's own name.
    const name = hostname().toLowerCase().split('.')[0]!
    const ownHosts = [name, `${name}.local`, ...this.#addresses.map(({ host }) => host)]
    return isSamePort && ownHosts.includes(page.hostname)
  }

  get #choices(): HostAddress[] {
    const { host, publicUrl } = this.options
    return publicUrl === undefined && listensEverywhere(host) ? this.#addresses.slice(0, -1) : []
  }

  get #path(): string {
    return join(this.options.dataDirectory, FILE_NAME)
  }

  #urlOf(host: string): string {
    return `http://${host}${this.#port === 80 ? '' : `:${this.#port}`}/`
  }
}

const advertisedUrl = (url: URL, source: Advertised['source']): Advertised => ({
  url: url.href,
  kind: isLoopbackHost(url.hostname) ? 'loopback' : 'network',
  source
})
