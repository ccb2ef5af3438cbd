/** The worker that runs the browser library's light node. It is inlined into `quorumble.js`. */
import { answerPings } from '#shared/workers/workerWatch'
import type { Call } from '#library/browser/messages'
import { LibraryService } from '#tab/library/libraryService'
import { openLibraryNode } from '#tab/library/openLibraryNode'

const service = new LibraryService(openLibraryNode, message => self.postMessage(message))
answerPings(self)
self.addEventListener('message', ({ data }) => void service.handle(data as Call))
