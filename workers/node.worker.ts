/**
 * The worker that runs a tab's node. The first message carries the port of the page's WebRTC
 * broker, and all later messages go through Comlink.
 */
import { expose } from 'comlink'
import { RTC_PORT_MESSAGE } from '../src/bridge/api'
import { LISTENING } from '../src/bridge/retryingWorker'
import { NodeService } from '../src/tab/nodeService'

// Suppress a harmless uncaught error from libp2p, which the page would mistake for a crash of this
// worker.
//
// A relayed connection is a stream within the connection to the relay. When the remote end closes
// it, our end immediately closes for writing, but buffered frames are still being read. If the
// multiplexer replies to one of them (a ping or a window update), it writes to the closed stream
// and throws inside a libp2p event handler. libp2p has already aborted the stream by then, so no
// data is lost. The relay in Node is not affected, because it only pipes such streams and the pipes
// catch the error.
self.addEventListener('error', event => {
  if ((event.error as Error | null)?.name === 'StreamStateError') event.preventDefault()
})

const rtcPort = new Promise<MessagePort | null>(resolve => {
  const onFirstMessage = (event: MessageEvent<{ type?: string; port?: MessagePort | null } | null>): void => {
    if (event.data?.type !== RTC_PORT_MESSAGE) return
    self.removeEventListener('message', onFirstMessage)
    resolve(event.data.port ?? null)
  }
  self.addEventListener('message', onFirstMessage)
})

expose(new NodeService(rtcPort))
self.postMessage(LISTENING)
