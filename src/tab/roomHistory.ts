/**
 * Provides the history of the messages that a tab's node has received. The first call starts the
 * recording.
 */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { ArrivalHistory } from '#shared/chain/arrivalHistory'
import { fromHex } from '#core/encoding/bytes'
import { ArrivalLog } from '#node/views/arrivalLog'
import type { OpenedNode } from './openNode.ts'

const LIGHT_NODE_NO_HISTORY: ApiFailure = {
  ok: false,
  code: 'light',
  message:
    'A light node does not receive votes, so it cannot show what happened when. Switch to a full node on the Node screen first.'
}

export function roomHistoryOf({ arrivals, runtime }: OpenedNode, since: number): ApiResult<ArrivalHistory> {
  if (!('agent' in runtime)) return LIGHT_NODE_NO_HISTORY
  arrivals.log ??= new ArrivalLog(fromHex(runtime.networkId)!, Date.now())
  return { ok: true, value: arrivals.log.history(since, Date.now()) }
}
