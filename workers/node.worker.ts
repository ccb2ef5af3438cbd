/**
 * The worker that runs a tab's node. The first message carries the port of the page's WebRTC
 * broker, and all later messages go through Comlink.
 */
import { expose } from 'comlink'
import { RTC_PORT_MESSAGE } from '#shared/api'
import { LISTENING } from '#shared/workers/retryingWorker'
import { answerPings } from '#shared/workers/workerWatch'
import { createNodeService } from '#tab/nodeService'

const rtcPort = new Promise<MessagePort | null>(resolve => {
  const onFirstMessage = (event: MessageEvent<{ type?: string; port?: MessagePort | null } | null>): void => {
    if (event.data?.type !== RTC_PORT_MESSAGE) return
    self.removeEventListener('message', onFirstMessage)
    resolve(event.data.port ?? null)
  }
  self.addEventListener('message', onFirstMessage)
})

answerPings(self)
expose(createNodeService(rtcPort))
self.postMessage(LISTENING)
