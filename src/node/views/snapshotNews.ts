/** Words the progress of a node that catches up by downloading a snapshot. */
import { byteSize, plural } from '#core/text/quantities'
import type { CoreEvent } from '../base/messages.ts'
import type { FeedEntry } from './eventFeed.ts'

type StateSyncEvent = Extract<CoreEvent, { kind: 'state-sync' }>

function describeLoad({ height, chunks, alreadyStored, bytes, peers }: StateSyncEvent & { step: 'complete' }): string {
  const sentences = [`Loaded the snapshot of the room at #${height}, and checked it against the voters’ signatures.`]
  if (peers > 0) sentences.push(`It took ${byteSize(bytes)} from ${plural(peers, 'other node')}.`)
  if (alreadyStored > 0) sentences.push(`This node already had ${alreadyStored} of its ${plural(chunks, 'part')}.`)
  return sentences.join(' ')
}

export function describeStateSync(event: StateSyncEvent): FeedEntry {
  const news = (text: string): FeedEntry => ({ kind: 'sync', text, height: event.height })
  switch (event.step) {
    case 'begun':
      return news(
        `This node is ${plural(event.blocksBehind, 'block')} behind, so it is fetching a snapshot of the room instead of every block.`
      )
    case 'refused':
      return {
        ...news(`A peer sent invalid snapshot data and will not be asked again: ${event.detail}.`),
        kind: 'warning'
      }
    case 'unanswered':
      return news(`Peer ${event.detail} did not respond in time. Requesting its part of the snapshot from other peers.`)
    case 'complete':
      return { ...news(describeLoad(event)), topic: 'snapshot' }
    case 'given-up':
      return news('No other node has a snapshot that this node can check, so it is catching up block by block.')
  }
}
