/** The page's connection to a worker that plays matches. Only the screens that play one load it. */
import type { MatchApi } from '../match/matchApi'
import { connection } from './client'
import type { Connection } from './client'
import { RetryingWorker } from './retryingWorker'
import { TrustedWorker as Worker } from './trustedWorker'

export const openMatchWorker = (): Connection<MatchApi> =>
  connection<MatchApi>(
    new RetryingWorker(
      () =>
        new Worker(new URL('../../../workers/match.worker.ts', import.meta.url), {
          type: 'module',
          name: 'quorumble match'
        })
    )
  )
