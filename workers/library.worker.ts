/** The worker that runs the browser library's light node. It is inlined into `quorumble.js`. */
import type { Call } from '../src/library/browser/messages'
import { LibraryService } from '../src/tab/library/libraryService'
import { openLibraryNode } from '../src/tab/library/openLibraryNode'

const service = new LibraryService(openLibraryNode, message => self.postMessage(message))
self.addEventListener('message', ({ data }) => void service.handle(data as Call))
