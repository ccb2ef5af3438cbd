/**
 * Answers peers' requests from memory. A request that needs the store or much computation becomes
 * an effect, which the runtime answers.
 */
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { MessageOf } from '#core/encoding/wire'
import { blocksForReply, chunksForReply, buildRoundsReply } from '../network/replies.ts'
import { PeerGaps } from '../network/roundDigest.ts'
import { wholeBlock } from '../storage/storedBlock.ts'
import { maxRangeLength } from '../sync/catchUp.ts'
import type { PeerContact } from '../network/peerContact.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { LightService } from '../lightServer/lightService.ts'
import { rehearsalReply } from '../lightServer/rehearsalReply.ts'
import type { ReplyName, RequestName } from '../base/messages.ts'
import type { SnapshotManager } from '../storage/snapshotManager.ts'
import { OverlookedTransactions } from '../transactions/overlookedTransactions.ts'
import type { GossipHandler } from './gossipHandler.ts'

interface Parts {
  context: NodeContext
  contact: Pick<PeerContact, 'hello'>
  gossip: Pick<GossipHandler, 'takeTransaction'>
  light: Pick<LightService, 'agents' | 'stateHeader' | 'values'>
  snapshots: Pick<SnapshotManager, 'newest' | 'chunk'>
}

export class RequestHandler {
  readonly #parts: Parts
  readonly #overlooked: OverlookedTransactions

  constructor(parts: Parts) {
    this.#parts = parts
    this.#overlooked = new OverlookedTransactions(parts.context)
  }

  answer(id: number, message: MessageOf<RequestName>, now: number): void {
    const { context, contact, gossip, light, snapshots } = this.#parts
    const reply = <N extends ReplyName>(name: N, value: MessageOf<N>['value']): void => {
      context.effect({ type: 'reply', id, message: { kind: name, value } as MessageOf<N> })
    }
    switch (message.kind) {
      case 'helloRequest':
        return reply('helloReply', contact.hello())
      case 'bodiesRequest': {
        const found = message.value.hashes.map(hash => context.tree.get(toHex(hash)))
        return reply('bodiesReply', { blocks: blocksForReply(found) })
      }
      case 'rangeRequest':
        return context.effect({
          type: 'serveRange',
          id,
          from: message.value.from,
          count: Math.min(message.value.count, maxRangeLength(context.genesis))
        })
      case 'roundsRequest':
      case 'roundGapsRequest':
        return reply(
          'roundsReply',
          buildRoundsReply(
            context.tree,
            context.rounds,
            message.value.from,
            Math.max(context.rounds.round, context.tree.top + 1),
            message.kind === 'roundGapsRequest' ? new PeerGaps(context.rounds, message.value) : undefined
          )
        )
      case 'genesisRequest':
        return reply('genesisReply', {
          genesis: equalBytes(message.value.networkId, context.networkId) ? [context.genesis] : []
        })
      case 'submitRequest': {
        let accepted = 0
        for (const transaction of message.value.transactions) {
          const isNew = gossip.takeTransaction(transaction, now) === null
          const isOverlooked = this.#overlooked.noteSubmitted(transaction)
          if (isNew) accepted++
          if (isNew || isOverlooked) context.publish('tx', 'transaction', transaction)
        }
        return reply('submitReply', { accepted })
      }
      case 'rehearsalRequest':
        return reply('rehearsalReply', rehearsalReply(context, message.value.transactions))
      case 'stateHeaderRequest':
        return reply('stateHeaderReply', { headers: light.stateHeader(message.value) })
      case 'agentsRequest':
        return reply('agentsReply', light.agents(message.value.keys))
      case 'valuesRequest':
        return reply('valuesReply', light.values(message.value.subjects))
      case 'lightListRequest':
        return context.effect({ type: 'serveLightList', id, limit: message.value.limit })
      case 'manifestRequest': {
        const newest = snapshots.newest(message.value.above)
        const empty = { headers: [], blocks: [], manifest: new Uint8Array(0) }
        return reply(
          'manifestReply',
          newest === null
            ? empty
            : { headers: [newest.header], blocks: [wholeBlock(newest.entry)], manifest: newest.manifest }
        )
      }
      case 'chunksRequest':
        return reply('chunksReply', {
          chunks: chunksForReply(message.value.roots, root => snapshots.chunk(root))
        })
      case 'proofRequest':
        return context.effect({ type: 'serveProof', id, subject: message.value.subject })
      case 'signedChannelRequest':
        return context.effect({ type: 'serveChannel', id, asked: message.value })
      case 'packedWitnessRequest':
        return context.effect({ type: 'serveWitness', id, asked: message.value })
    }
  }
}
