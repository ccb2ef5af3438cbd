import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { installRtcFacade, MAX_PEER_CONNECTIONS, PeerConnectionLimitError } from './rtcFacade.ts'
import type { RtcFacade } from './rtcFacade.ts'
import type { ToPage, ToWorker } from './rtcProtocol.ts'

/**
 * Tests the worker's half of the WebRTC bridge against a scripted page. e2e/connection/network.spec.ts tests
 * both halves on real connections.
 */
describe('the WebRTC facade', () => {
  let page: MessagePort
  let received: ToPage[]
  let facade: RtcFacade | null
  const before = globalThis.RTCPeerConnection as unknown

  const postToWorker = (message: ToWorker) => page.postMessage(message)
  const receivedOf = <Op extends ToPage['op']>(op: Op) =>
    received.filter((message): message is ToPage & { op: Op } => message.op === op)

  async function install(supported: boolean): Promise<void> {
    const { port1, port2 } = new MessageChannel()
    page = port1
    received = []
    page.onmessage = ({ data }: MessageEvent<ToPage>) => {
      received.push(data)
      if (data.op === 'hello') postToWorker({ op: 'ready', supported })
    }
    facade = await installRtcFacade(port2, { transfer: true })
  }

  beforeEach(() => install(true))
  afterEach(() => {
    facade?.uninstall()
    page.close()
    expect(globalThis.RTCPeerConnection as unknown).toBe(before)
  })

  it('asks the page to forward channel data when the worker has no RTCDataChannel', () => {
    expect(receivedOf('hello')).toEqual([{ op: 'hello', transfer: false }])
    expect(facade!.dataPath()).toBe('forwarded')
  })

  it('installs no globals when the page has no WebRTC', async () => {
    facade!.uninstall()
    await install(false)
    expect(facade!.dataPath()).toBe('none')
    expect(globalThis.RTCPeerConnection as unknown).toBe(before)
  })

  it('forwards a call to the page and returns its result or error', async () => {
    const connection = new RTCPeerConnection({ iceServers: [] })
    const offer = connection.createOffer()
    await vi.waitFor(() => expect(receivedOf('call')).toHaveLength(1))
    postToWorker({ op: 'result', call: receivedOf('call')[0]!.call, value: { type: 'offer', sdp: 'v=0' } })
    expect(await offer).toMatchObject({ type: 'offer', sdp: 'v=0' })
    const failing = connection.setRemoteDescription({ type: 'answer', sdp: 'nonsense' })
    await vi.waitFor(() => expect(receivedOf('call')).toHaveLength(2))
    postToWorker({ op: 'failure', call: receivedOf('call')[1]!.call, name: 'InvalidAccessError', message: 'bad sdp' })
    await expect(failing).rejects.toMatchObject({ name: 'InvalidAccessError', message: 'bad sdp' })
  })

  it('returns a new data channel synchronously, and opens it once the page has created the underlying RTCDataChannel', async () => {
    const channel = new RTCPeerConnection().createDataChannel('')
    expect(channel.readyState).toBe('connecting')
    expect(() => channel.send(new ArrayBuffer(1))).toThrow(expect.objectContaining({ name: 'InvalidStateError' }))
    const opened = new Promise(resolve => channel.addEventListener('open', resolve))
    await vi.waitFor(() => expect(receivedOf('channel')).toHaveLength(1))
    const { channel: name } = receivedOf('channel')[0]!
    postToWorker({
      op: 'attach',
      description: { channel: name, label: '', id: 3, protocol: '', readyState: 'open', real: null }
    })
    await opened
    expect([channel.readyState, channel.id]).toEqual(['open', 3])
    channel.send(new Uint8Array([9, 8, 7]).subarray(1))
    expect(channel.bufferedAmount).toBe(2)
    await vi.waitFor(() => expect(receivedOf('send').map(({ data }) => [...new Uint8Array(data)])).toEqual([[8, 7]]))
    const low = new Promise(resolve => (channel.onbufferedamountlow = resolve))
    postToWorker({ op: 'drained', channel: name, bytes: 2 })
    await low
    expect(channel.bufferedAmount).toBe(0)
    const message = new Promise<MessageEvent<ArrayBuffer>>(resolve => (channel.onmessage = resolve))
    postToWorker({ op: 'message', channel: name, data: Uint8Array.of(1, 2).buffer })
    expect([...new Uint8Array((await message).data)]).toEqual([1, 2])
  })

  it('closes the channels of a connection that failed or was closed', async () => {
    const [failing, closing] = [new RTCPeerConnection(), new RTCPeerConnection()]
    const closed = [failing, closing].map(
      connection => new Promise(resolve => connection.createDataChannel('').addEventListener('close', resolve))
    )
    await vi.waitFor(() => expect(receivedOf('create')).toHaveLength(2))
    const states = {
      connectionState: 'failed',
      iceConnectionState: 'failed',
      iceGatheringState: 'complete',
      signalingState: 'stable'
    } as const
    const changed = new Promise(resolve => (failing.onconnectionstatechange = resolve))
    postToWorker({ op: 'states', connection: receivedOf('create')[0]!.connection, states, event: 'connectionState' })
    await changed
    expect(failing.connectionState).toBe('failed')
    closing.close()
    await Promise.all(closed)
    await vi.waitFor(() =>
      expect(receivedOf('close').map(({ connection }) => connection)).toEqual([receivedOf('create')[1]!.connection])
    )
  })

  it('throws a typed error at the connection limit and does not count closed connections', () => {
    for (let made = 0; made < 5 * MAX_PEER_CONNECTIONS; made++) new RTCPeerConnection().close()
    const open = Array.from({ length: MAX_PEER_CONNECTIONS }, () => new RTCPeerConnection())
    expect(facade!.peerConnectionsMade()).toBe(6 * MAX_PEER_CONNECTIONS)
    expect(() => new RTCPeerConnection()).toThrow(PeerConnectionLimitError)
    open[0]!.close()
    expect(new RTCPeerConnection().connectionState).toBe('new')
  })
})
