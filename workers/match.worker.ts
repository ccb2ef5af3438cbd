/** A worker that plays seeds of a match. Its scripts run in a sandbox worker of its own. */
import { expose } from 'comlink'
import { MATCH_TIME_LIMIT_MS } from '#shared/match/rules'
import { LISTENING } from '#shared/workers/retryingWorker'
import { answerPings } from '#shared/workers/workerWatch'
import { MatchService } from '#sim/service/matchService'
import { openScripts } from '#tab/openScripts'

const sandbox = openScripts(MATCH_TIME_LIMIT_MS)
// It starts at once, so that the first turn need not wait for it.
const sandboxStart = sandbox.run('function decide() {}', null)

answerPings(self)
expose(new MatchService(sandbox, sandboxStart))
self.postMessage(LISTENING)
