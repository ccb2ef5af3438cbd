/**
 * Provides the history of the messages that a tab's node has received. The first call starts the
 * recording.
 */
import type { Failure, Result } from '../bridge/api'
import type { RoomPast } from '../bridge/past'
import { fromHex } from '../core/bytes'
import { PastBook } from '../node/views/pastBook'
import type { OpenedNode } from './openNode'

const LIGHT: Failure = {
  ok: false,
  code: 'light',
  message: 'A light node does not receive votes, so it cannot show what happened when. Switch to a full node on the Node screen first.'
}

export function pastOf({ heard, runtime }: OpenedNode, since: number): Result<RoomPast> {
  if (!('agent' in runtime)) return LIGHT
  heard.book ??= new PastBook(fromHex(runtime.networkId)!, Date.now())
  return { ok: true, value: heard.book.told(since, Date.now()) }
}
