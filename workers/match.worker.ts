/** A worker that plays seeds of a match. The sandbox runs on the same thread. */
import { expose } from 'comlink'
import { LISTENING } from '#shared/workers/retryingWorker'
import { answerPings } from '#shared/workers/workerWatch'
import { openLocalScripts } from '#platform/sandbox/localScripts'
import { MatchService } from '#sim/service/matchService'
import { nextTask } from '#tab/nextTask'

answerPings(self)
expose(new MatchService(openLocalScripts(nextTask)))
self.postMessage(LISTENING)
