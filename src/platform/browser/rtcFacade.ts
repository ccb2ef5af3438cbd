import { concat } from '#core/encoding/bytes'
import type {
  ChannelDescription,
  ChannelName,
  ConnectionMethod,
  ConnectionName,
  ConnectionStates,
  ToPage,
  ToWorker
} from './rtcProtocol.ts'

/**
 * Maximum number of open peer connections. Chrome allows 500 for all tabs of a process, and a
 * closed connection counts until it is garbage collected.
 */
export const MAX_PEER_CONNECTIONS = 200
/**
 * Maximum number of bytes that a forwarded channel buffers for the page. Above it, `send` throws,
 * as it does on a real channel.
 */
const MAX_FORWARD_BUFFER_BYTES = 16 * 1024 * 1024
/**
 * The minimum for a real channel's `bufferedAmountLowThreshold`. libp2p asks for zero, which would
 * fire an event after nearly every message. libp2p needs that event only once its buffer reaches
 * twice this value.
 */
const MIN_LOW_THRESHOLD_BYTES = 1024 * 1024
/**
 * Maximum size of a coalesced message. It equals libp2p's own message limit, because some peers
 * accept nothing larger.
 */
const MAX_COALESCED_BYTES = 16 * 1024
/**
 * How long to wait for the page's reply to 'hello' before running without WebRTC. The page replies
 * immediately unless its main thread is blocked.
 */
const HELLO_TIMEOUT_MS = 5_000

/** Thrown when this tab has reached `MAX_PEER_CONNECTIONS`. */
export class PeerConnectionLimitError extends Error {
  override readonly name = 'PeerConnectionLimitError'
  constructor() {
    super(
      `this tab has reached its limit of ${MAX_PEER_CONNECTIONS} peer connections; close one before opening another`
    )
  }
}

export interface RtcFacade {
  /**
   * How data reaches the worker: over transferred channels, forwarded over the port, or not at all.
   */
  dataPath(): 'transferred' | 'forwarded' | 'none'
  peerConnectionsMade(): number
  /** Restores the original globals and closes the port. */
  uninstall(): void
}

/**
 * Installs the worker's half of the WebRTC bridge. It defines RTCPeerConnection,
 * RTCSessionDescription and RTCIceCandidate as globals that are backed by messages to the page
 * (rtcBroker.ts).
 *
 * Call this before importing `@libp2p/webrtc`, which reads the globals when it is loaded. With
 * `transfer: false`, data is forwarded over the port even if the channels could be transferred.
 */
export async function installRtcFacade(port: MessagePort, { transfer }: { transfer: boolean }): Promise<RtcFacade> {
  // A worker without RTCDataChannel (Firefox) cannot receive a transferred channel.
  const client = new RtcClient(port, transfer && typeof RTCDataChannel === 'function')
  const supported = await client.hello()
  const globals = globalThis as Record<string, unknown>
  const names = ['RTCPeerConnection', 'RTCSessionDescription', 'RTCIceCandidate'] as const
  const before = names.map(name => globals[name])
  if (supported) {
    globals.RTCPeerConnection = class extends FacadeConnection {
      constructor(configuration?: RTCConfiguration) {
        super(client, configuration ?? {})
      }
    }
    globals.RTCSessionDescription = FacadeDescription
    globals.RTCIceCandidate = FacadeCandidate
  }
  return {
    dataPath: () => (!supported ? 'none' : client.transfer ? 'transferred' : 'forwarded'),
    peerConnectionsMade: () => client.made,
    uninstall: () => {
      names.forEach((name, index) => (globals[name] = before[index]))
      client.close()
    }
  }
}

/**
 * The worker's end of the port. It sends calls to the page and routes incoming messages to their
 * connection or channel.
 */
class RtcClient {
  made = 0
  transfer: boolean
  readonly channels = new Map<ChannelName, FacadeChannel>()
  readonly #port: MessagePort
  readonly #connections = new Map<ConnectionName, FacadeConnection>()
  readonly #calls = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  #lastCall = 0
  #lastChannel = 0
  #ready: (supported: boolean) => void = () => undefined

  constructor(port: MessagePort, transfer: boolean) {
    this.#port = port
    this.transfer = transfer
    port.onmessage = ({ data }: MessageEvent<ToWorker>) => this.#receive(data)
  }

  hello(): Promise<boolean> {
    return new Promise(resolve => {
      const timer = setTimeout(() => resolve(false), HELLO_TIMEOUT_MS)
      this.#ready = supported => {
        clearTimeout(timer)
        resolve(supported)
      }
      this.post({ op: 'hello', transfer: this.transfer })
    })
  }

  /** @throws PeerConnectionLimitError */
  register(connection: FacadeConnection, configuration: RTCConfiguration): ConnectionName {
    if (this.#connections.size >= MAX_PEER_CONNECTIONS) throw new PeerConnectionLimitError()
    const name = ++this.made
    this.#connections.set(name, connection)
    this.post({ op: 'create', connection: name, configuration })
    return name
  }

  forget(name: ConnectionName): void {
    this.#connections.delete(name)
    this.post({ op: 'close', connection: name })
  }

  call(connection: ConnectionName, method: ConnectionMethod, argument: unknown): Promise<unknown> {
    const call = ++this.#lastCall
    this.post({ op: 'call', connection, call, method, argument })
    return new Promise((resolve, reject) => this.#calls.set(call, { resolve, reject }))
  }

  nextChannelName(): ChannelName {
    return `worker-${++this.#lastChannel}`
  }

  post(message: ToPage, transfer: Transferable[] = []): void {
    this.#port.postMessage(message, transfer)
  }

  close(): void {
    for (const connection of [...this.#connections.values()]) connection.close()
    this.#port.close()
  }

  #receive(message: ToWorker): void {
    switch (message.op) {
      case 'ready':
        return this.#ready(message.supported)
      case 'result':
      case 'failure':
        return this.#settle(message)
      case 'states':
        return this.#connections.get(message.connection)?.onStates(message.states, message.event)
      case 'candidate':
        return this.#connections.get(message.connection)?.onCandidate(message.candidate)
      case 'attach':
        return this.channels.get(message.description.channel)?.attach(this.#noteTransferResult(message.description))
      case 'incoming':
        return this.#connections.get(message.connection)?.onIncoming(this.#noteTransferResult(message.description))
      case 'message':
        return this.channels.get(message.channel)?.onMessage(message.data)
      case 'drained':
        return this.channels.get(message.channel)?.onDrained(message.bytes)
      case 'channelState':
        return this.channels.get(message.channel)?.onState(message.readyState, message.id)
    }
  }

  #settle(message: ToWorker & { op: 'result' | 'failure' }): void {
    const waiting = this.#calls.get(message.call)
    this.#calls.delete(message.call)
    if (message.op === 'result') waiting?.resolve(message.value)
    else waiting?.reject(new DOMException(message.message, message.name))
  }

  /**
   * Records a failed transfer. The page can fail to transfer a channel even though the worker has
   * RTCDataChannel.
   */
  #noteTransferResult(description: ChannelDescription): ChannelDescription {
    if (!description.real) this.transfer = false
    return description
  }
}

/** An EventTarget that also calls `on…` handler properties, because libp2p uses both styles. */
class FacadeTarget extends EventTarget {
  protected emit(event: Event): void {
    const handler = (this as unknown as Record<string, unknown>)[`on${event.type}`]
    if (typeof handler === 'function') (handler as (event: Event) => void).call(this, event)
    this.dispatchEvent(event)
  }
}

class FacadeDescription {
  readonly type: RTCSdpType
  readonly sdp: string

  constructor({ type, sdp }: RTCSessionDescriptionInit) {
    this.type = type
    this.sdp = sdp ?? ''
  }

  toJSON(): RTCSessionDescriptionInit {
    return { type: this.type, sdp: this.sdp }
  }
}

class FacadeCandidate {
  readonly candidate: string
  readonly #init: RTCIceCandidateInit

  constructor(init: RTCIceCandidateInit) {
    this.#init = init
    this.candidate = init.candidate ?? ''
  }

  toJSON(): RTCIceCandidateInit {
    return this.#init
  }
}

class FacadeConnection extends FacadeTarget implements ConnectionStates {
  connectionState: RTCPeerConnectionState = 'new'
  iceConnectionState: RTCIceConnectionState = 'new'
  iceGatheringState: RTCIceGatheringState = 'new'
  signalingState: RTCSignalingState = 'stable'
  localDescription: FacadeDescription | null = null
  remoteDescription: FacadeDescription | null = null
  onconnectionstatechange: ((event: Event) => void) | null = null
  oniceconnectionstatechange: ((event: Event) => void) | null = null
  onicegatheringstatechange: ((event: Event) => void) | null = null
  onsignalingstatechange: ((event: Event) => void) | null = null
  onicecandidate: ((event: Event) => void) | null = null
  onicecandidateerror: ((event: Event) => void) | null = null
  ondatachannel: ((event: Event) => void) | null = null
  readonly #client: RtcClient
  readonly #name: ConnectionName
  readonly #channels = new Set<FacadeChannel>()

  constructor(client: RtcClient, configuration: RTCConfiguration) {
    super()
    this.#client = client
    this.#name = client.register(this, configuration)
  }

  async createOffer(options?: RTCOfferOptions): Promise<FacadeDescription> {
    return new FacadeDescription(
      (await this.#client.call(this.#name, 'createOffer', options)) as RTCSessionDescriptionInit
    )
  }

  async createAnswer(): Promise<FacadeDescription> {
    return new FacadeDescription(
      (await this.#client.call(this.#name, 'createAnswer', undefined)) as RTCSessionDescriptionInit
    )
  }

  async setLocalDescription(description?: RTCLocalSessionDescriptionInit): Promise<void> {
    const plain = description && { type: description.type, sdp: description.sdp }
    const set = (await this.#client.call(this.#name, 'setLocalDescription', plain)) as
      | RTCSessionDescriptionInit
      | undefined
    if (set) this.localDescription = new FacadeDescription(set)
  }

  async setRemoteDescription({ type, sdp }: RTCSessionDescriptionInit): Promise<void> {
    await this.#client.call(this.#name, 'setRemoteDescription', { type, sdp })
    this.remoteDescription = new FacadeDescription({ type, sdp })
  }

  async addIceCandidate(candidate: FacadeCandidate | RTCIceCandidateInit): Promise<void> {
    await this.#client.call(
      this.#name,
      'addIceCandidate',
      candidate instanceof FacadeCandidate ? candidate.toJSON() : candidate
    )
  }

  /**
   * The standard requires this method to be synchronous, so the channel is 'connecting' until the
   * page's real channel arrives.
   */
  createDataChannel(label: string, options: RTCDataChannelInit = {}): FacadeChannel {
    if (this.connectionState === 'closed') throw new DOMException('the connection is closed', 'InvalidStateError')
    const channel = this.#adopt(new FacadeChannel(this.#client, this.#client.nextChannelName(), label))
    this.#client.post({ op: 'channel', connection: this.#name, channel: channel.name, label, options })
    return channel
  }

  /** As in the standard, a local close fires no event on the connection. */
  close(): void {
    if (this.connectionState === 'closed') return
    this.#markClosed()
    this.#client.forget(this.#name)
  }

  onStates(states: ConnectionStates, event: keyof ConnectionStates): void {
    if (this.connectionState === 'closed') return
    const { connectionState } = states
    Object.assign(this, states)
    this.emit(new Event(`${event.toLowerCase()}change`))
    if (connectionState === 'closed' || connectionState === 'failed')
      for (const channel of [...this.#channels]) channel.onState('closed', channel.id)
  }

  onCandidate(candidate: RTCIceCandidateInit | null): void {
    this.emit(Object.assign(new Event('icecandidate'), { candidate: candidate && new FacadeCandidate(candidate) }))
  }

  onIncoming(description: ChannelDescription): void {
    const channel = this.#adopt(new FacadeChannel(this.#client, description.channel, description.label))
    channel.attach(description)
    this.emit(Object.assign(new Event('datachannel'), { channel }))
  }

  #adopt(channel: FacadeChannel): FacadeChannel {
    this.#channels.add(channel)
    channel.addEventListener('close', () => this.#channels.delete(channel), { once: true })
    return channel
  }

  #markClosed(): void {
    this.connectionState = 'closed'
    this.iceConnectionState = 'closed'
    this.signalingState = 'closed'
    for (const channel of [...this.#channels]) channel.onState('closed', channel.id)
  }
}

class FacadeChannel extends FacadeTarget {
  readonly name: ChannelName
  readonly label: string
  readonly ordered = true
  readonly negotiated = false
  protocol = ''
  id: number | null = null
  readyState: RTCDataChannelState = 'connecting'
  onopen: ((event: Event) => void) | null = null
  onmessage: ((event: MessageEvent) => void) | null = null
  onclosing: ((event: Event) => void) | null = null
  onclose: ((event: Event) => void) | null = null
  onerror: ((event: Event) => void) | null = null
  onbufferedamountlow: ((event: Event) => void) | null = null
  readonly #client: RtcClient
  #real: RTCDataChannel | null = null
  #binaryType: BinaryType = 'arraybuffer'
  #lowThreshold = 0
  /** Forwarded bytes that have not left the page yet. */
  #unsentBytes = 0
  /** Data passed to `send` that has not been flushed yet. */
  #queued: Uint8Array<ArrayBuffer>[] = []
  #queuedBytes = 0

  constructor(client: RtcClient, name: ChannelName, label: string) {
    super()
    this.#client = client
    this.name = name
    this.label = label
    client.channels.set(name, this)
  }

  get binaryType(): BinaryType {
    return this.#binaryType
  }
  set binaryType(type: BinaryType) {
    this.#binaryType = type
    if (this.#real) this.#real.binaryType = type
  }

  get bufferedAmountLowThreshold(): number {
    return this.#lowThreshold
  }
  set bufferedAmountLowThreshold(bytes: number) {
    this.#lowThreshold = bytes
    if (this.#real) this.#real.bufferedAmountLowThreshold = Math.max(bytes, MIN_LOW_THRESHOLD_BYTES)
  }

  get bufferedAmount(): number {
    return this.#queuedBytes + (this.#real ? this.#real.bufferedAmount : this.#unsentBytes)
  }

  /**
   * Queues the data until the next microtask and coalesces it with other data sent before then. The
   * caller must not modify the bytes in the meantime.
   *
   * libp2p sends the length prefix of each message separately. On a real channel, each call waits
   * for another thread and produces its own packet. Coalescing is safe because libp2p reads the
   * channel as a byte stream.
   */
  send(data: ArrayBuffer | ArrayBufferView<ArrayBuffer>): void {
    if (this.readyState !== 'open') throw new DOMException(`the channel is ${this.readyState}`, 'InvalidStateError')
    const bytes =
      data instanceof ArrayBuffer ? new Uint8Array(data) : new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    if (!this.#real && this.bufferedAmount + bytes.length > MAX_FORWARD_BUFFER_BYTES)
      throw new DOMException('the buffer for data forwarded to the page is full', 'OperationError')
    if (this.#queuedBytes + bytes.length > MAX_COALESCED_BYTES) this.#flush()
    if (this.#queued.length === 0) queueMicrotask(() => this.#flush())
    this.#queued.push(bytes)
    this.#queuedBytes += bytes.length
  }

  #flush(): void {
    if (this.#queued.length === 0) return
    const bytes = concat(...this.#queued)
    this.#queued = []
    this.#queuedBytes = 0
    if (!this.#real) {
      this.#unsentBytes += bytes.length
      return this.#client.post({ op: 'send', channel: this.name, data: bytes.buffer }, [bytes.buffer])
    }
    try {
      this.#real.send(bytes)
    } catch (error) {
      this.emit(Object.assign(new Event('error'), { error }))
    }
  }

  close(): void {
    if (this.readyState === 'closing' || this.readyState === 'closed') return
    this.#flush()
    this.readyState = 'closing'
    if (this.#real) this.#real.close()
    else this.#client.post({ op: 'closeChannel', channel: this.name })
  }

  /**
   * Connects this facade to the transferred channel or, if `real` is null, switches it to
   * forwarding over the port.
   */
  attach({ real, id, protocol, readyState }: ChannelDescription): void {
    this.protocol = protocol
    this.#real = real
    if (!real) return this.onState(readyState, id)
    real.binaryType = this.#binaryType
    real.bufferedAmountLowThreshold = Math.max(this.#lowThreshold, MIN_LOW_THRESHOLD_BYTES)
    real.onopen = () => this.onState('open', real.id)
    real.onclosing = () => this.onState('closing', real.id)
    real.onclose = () => this.onState('closed', real.id)
    real.onerror = event => this.emit(Object.assign(new Event('error'), { error: event.error }))
    real.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => this.onMessage(data)
    real.onbufferedamountlow = () => this.emit(new Event('bufferedamountlow'))
    if (this.readyState === 'closing') real.close()
    else this.onState(real.readyState, real.id)
  }

  onState(readyState: RTCDataChannelState, id: number | null): void {
    this.id = id
    if (
      readyState === this.readyState ||
      this.readyState === 'closed' ||
      (this.readyState === 'closing' && readyState === 'open')
    )
      return
    this.readyState = readyState
    if (readyState === 'open') this.emit(new Event('open'))
    if (readyState === 'closing') this.emit(new Event('closing'))
    if (readyState !== 'closed') return
    this.#client.channels.delete(this.name)
    this.emit(new Event('close'))
  }

  onMessage(data: ArrayBuffer): void {
    this.emit(new MessageEvent('message', { data }))
  }

  onDrained(bytes: number): void {
    const before = this.#unsentBytes
    this.#unsentBytes -= bytes
    if (before > this.#lowThreshold && this.#unsentBytes <= this.#lowThreshold)
      this.emit(new Event('bufferedamountlow'))
  }
}
