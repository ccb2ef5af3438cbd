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
 * Maximum number of open peer connections in the page. The worker stays below it, because it holds
 * at most `MAX_LINKS` links plus its pending dials.
 */
const MAX_OPEN_CONNECTIONS = 64
/**
 * The buffer limit of a channel whose data the page forwards. Above it, the page sends the worker
 * no 'drained' messages. The worker's buffer then fills, which applies backpressure to libp2p.
 */
const MAX_CHANNEL_BUFFER_BYTES = 1024 * 1024

/** Maps each connection event to the state that it changes. */
const STATE_EVENTS: Record<string, keyof ConnectionStates> = {
  connectionstatechange: 'connectionState',
  iceconnectionstatechange: 'iceConnectionState',
  icegatheringstatechange: 'iceGatheringState',
  signalingstatechange: 'signalingState'
}

/**
 * Runs the page's half of the WebRTC bridge (see docs/internals/architecture.md), which executes the calls of
 * the worker's facade on real peer connections.
 *
 * Each data channel is transferred to the worker in the task that creates it, because browsers do
 * not allow a later transfer. The channel's traffic then bypasses the page, so a blocked main
 * thread does not delay it. If the browser cannot transfer channels, their data is forwarded over
 * the port.
 * @returns a function that closes all connections and the port
 */
export function serveRtc(port: MessagePort): () => void {
  const broker = new RtcBroker(port)
  port.onmessage = ({ data }: MessageEvent<ToPage>) => broker.handle(data)
  return () => {
    broker.closeAll()
    port.close()
  }
}

class RtcBroker {
  readonly #port: MessagePort
  readonly #connections = new Map<ConnectionName, RTCPeerConnection>()
  /** Channels whose data is forwarded over the port. */
  readonly #forwarded = new Map<ChannelName, RTCDataChannel>()
  #transfer = false
  #incomingCount = 0

  constructor(port: MessagePort) {
    this.#port = port
  }

  handle(message: ToPage): void {
    switch (message.op) {
      case 'hello':
        this.#transfer = message.transfer
        return this.#post({ op: 'ready', supported: typeof RTCPeerConnection === 'function' })
      case 'create':
        return this.#create(message.connection, message.configuration)
      case 'call':
        return void this.#call(message.connection, message.call, message.method, message.argument)
      case 'channel':
        return this.#createChannel(message)
      case 'close':
        this.#connections.get(message.connection)?.close()
        this.#connections.delete(message.connection)
        return
      case 'send':
        return this.#send(message.channel, message.data)
      case 'closeChannel':
        this.#forwarded.get(message.channel)?.close()
    }
  }

  closeAll(): void {
    for (const connection of this.#connections.values()) connection.close()
    this.#connections.clear()
    this.#forwarded.clear()
  }

  #create(name: ConnectionName, configuration: RTCConfiguration): void {
    if (this.#connections.size >= MAX_OPEN_CONNECTIONS) return this.#reportFailed(name)
    let connection: RTCPeerConnection
    try {
      connection = createPeerConnection(configuration)
    } catch {
      return this.#reportFailed(name)
    }
    this.#connections.set(name, connection)
    for (const [event, state] of Object.entries(STATE_EVENTS)) {
      connection.addEventListener(event, () =>
        this.#post({ op: 'states', connection: name, states: statesOf(connection), event: state })
      )
    }
    connection.addEventListener('icecandidate', ({ candidate }) =>
      this.#post({ op: 'candidate', connection: name, candidate: candidate?.toJSON() ?? null })
    )
    connection.addEventListener('datachannel', ({ channel }) => {
      this.#deliverChannel(channel, `page-${this.#incomingCount++}`, description => ({
        op: 'incoming',
        connection: name,
        description
      }))
    })
  }

  /** Reports a connection that could not be created as one that failed immediately. */
  #reportFailed(name: ConnectionName): void {
    const states: ConnectionStates = {
      connectionState: 'failed',
      iceConnectionState: 'failed',
      iceGatheringState: 'complete',
      signalingState: 'closed'
    }
    this.#post({ op: 'states', connection: name, states, event: 'connectionState' })
  }

  async #call(name: ConnectionName, call: number, method: ConnectionMethod, argument: unknown): Promise<void> {
    try {
      const connection = this.#connections.get(name)
      if (!connection) throw new DOMException('the connection is closed', 'InvalidStateError')
      const value = await perform(connection, method, argument)
      this.#post({ op: 'states', connection: name, states: statesOf(connection), event: 'signalingState' })
      this.#post({ op: 'result', call, value: value ? { type: value.type, sdp: value.sdp } : undefined })
    } catch (error) {
      const { name: kind, message } = error instanceof Error ? error : new Error(String(error))
      this.#post({ op: 'failure', call, name: kind, message })
    }
  }

  #createChannel({ connection, channel, label, options }: ToPage & { op: 'channel' }): void {
    const owner = this.#connections.get(connection)
    try {
      if (!owner) throw new DOMException('the connection is closed', 'InvalidStateError')
      this.#deliverChannel(owner.createDataChannel(label, options), channel, description => ({
        op: 'attach',
        description
      }))
    } catch {
      this.#post({ op: 'channelState', channel, readyState: 'closed', id: null })
    }
  }

  /** Transfers a channel to the worker or, if that is not possible, starts forwarding its data. */
  #deliverChannel(
    real: RTCDataChannel,
    name: ChannelName,
    toMessage: (description: ChannelDescription) => ToWorker
  ): void {
    const description = {
      channel: name,
      label: real.label,
      id: real.id,
      protocol: real.protocol,
      readyState: real.readyState
    }
    if (this.#transfer) {
      try {
        this.#port.postMessage(toMessage({ ...description, real }), [real])
        return
      } catch {
        // This browser cannot transfer channels. Forward this channel and all later ones.
        this.#transfer = false
      }
    }
    this.#forward(real, name)
    this.#post(toMessage({ ...description, real: null }))
  }

  #forward(real: RTCDataChannel, name: ChannelName): void {
    this.#forwarded.set(name, real)
    real.binaryType = 'arraybuffer'
    const postState = () => this.#post({ op: 'channelState', channel: name, readyState: real.readyState, id: real.id })
    real.addEventListener('open', postState)
    real.addEventListener('closing', postState)
    real.addEventListener('close', () => {
      this.#forwarded.delete(name)
      postState()
    })
    real.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
      if (data instanceof ArrayBuffer)
        this.#port.postMessage({ op: 'message', channel: name, data } satisfies ToWorker, [data])
    })
  }

  #send(name: ChannelName, data: ArrayBuffer): void {
    const real = this.#forwarded.get(name)
    if (real?.readyState !== 'open') return
    real.send(data)
    const drained = () => this.#post({ op: 'drained', channel: name, bytes: data.byteLength })
    if (real.bufferedAmount <= MAX_CHANNEL_BUFFER_BYTES) return drained()
    real.bufferedAmountLowThreshold = MAX_CHANNEL_BUFFER_BYTES / 2
    real.addEventListener('bufferedamountlow', drained, { once: true })
  }

  #post(message: ToWorker): void {
    this.#port.postMessage(message)
  }
}

/**
 * Leaves out the STUN and TURN servers that this browser rejects. A single such entry makes the
 * constructor throw, which would prevent every direct link.
 */
function createPeerConnection(configuration: RTCConfiguration): RTCPeerConnection {
  try {
    return new RTCPeerConnection(configuration)
  } catch {
    const connection = new RTCPeerConnection({ ...configuration, iceServers: [] })
    const accepted: RTCIceServer[] = []
    for (const server of configuration.iceServers ?? []) {
      try {
        connection.setConfiguration({ ...configuration, iceServers: [...accepted, server] })
        accepted.push(server)
      } catch {
        // The connection keeps the servers that were accepted so far.
      }
    }
    return connection
  }
}

async function perform(
  connection: RTCPeerConnection,
  method: ConnectionMethod,
  argument: unknown
): Promise<RTCSessionDescriptionInit | undefined> {
  switch (method) {
    case 'createOffer':
      return connection.createOffer(argument as RTCOfferOptions)
    case 'createAnswer':
      return connection.createAnswer()
    case 'setLocalDescription':
      await connection.setLocalDescription(argument as RTCLocalSessionDescriptionInit | undefined)
      return connection.localDescription ?? undefined
    case 'setRemoteDescription':
      await connection.setRemoteDescription(argument as RTCSessionDescriptionInit)
      return undefined
    case 'addIceCandidate':
      await connection.addIceCandidate(argument as RTCIceCandidateInit)
      return undefined
  }
}

const statesOf = ({
  connectionState,
  iceConnectionState,
  iceGatheringState,
  signalingState
}: RTCPeerConnection): ConnectionStates => ({
  connectionState,
  iceConnectionState,
  iceGatheringState,
  signalingState
})
