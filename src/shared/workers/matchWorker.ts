/** The page's connection to a worker that plays matches. Only the screens that play one load it. */
import type { MatchApi } from '../match/matchApi.ts'
import { connection } from './client.ts'
import type { Connection } from './client.ts'
import { RetryingWorker } from './retryingWorker.ts'
import { TrustedWorker as Worker } from './trustedWorker.ts'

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
