/**
 * Benchmarks a cold state sync from genesis to a certified state 10,000 blocks later, across ten
 * changes of a set of thirty validators. Of the four peers, one sends corrupt chunks and one never
 * replies. Signatures, wire encoding and ingress validation are real; only the sockets are omitted.
 */
import { toHex, u32le } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { taggedHash } from '#core/crypto/hash'
import { genesisState } from '#core/chain/genesis'
import { genesisTrust, makeStateHeader } from '#core/light/stateHeader'
import { nameToBytes } from '#core/names'
import { blockHash, proposalBytes, transactionRoot } from '#core/crypto/signing'
import { newAgent } from '#core/state/agentRecord'
import { chunkOf, manifestOf } from '#core/state/chunks'
import type { ChunkRef } from '#core/state/chunks'
import { StateIndex } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import { rootBytes, SnapshotSync } from '#core/sync/snapshotSync'
import type { SnapshotSyncRequest } from '#core/sync/snapshotSync'
import { createLightChain, finalisedBy, headerOver } from '#core/testing/lightChain'
import type { LightChain } from '#core/testing/lightChain'
import { encodeMessage } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { Ingress, isRejection } from '#node/network/ingress'
import type { ReplyName, RequestName } from '#node/base/messages'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { formatDuration } from './report.ts'
import type { Report, Row } from './report.ts'

const BLOCKS = 10_000
const VALIDATORS = 30
const SET_CHANGES = 10
const REPLACED_PER_CHANGE = 3
const AGENTS = [1_000, 20_000]
const HONEST = ['one', 'two']
const BYZANTINE = 'byzantine'
const STALLED = 'stalled'

type Reply = { [N in ReplyName]: { name: N; value: MessageOf<N>['value'] } }[ReplyName]

/** Serves the state at the end of the chain, padded with the given number of agents. */
class SnapshotServer {
  readonly chain: LightChain
  readonly state: WorldState
  readonly #manifest
  readonly #chunksByRoot: ReadonlyMap<string, ChunkRef>
  readonly #snapshot

  constructor(chain: LightChain, agents: number) {
    this.chain = chain
    const edit = chain.state.edit()
    for (let i = 0; i < agents; i++)
      edit.append(newAgent(taggedHash('bench-agent', u32le(i)), nameToBytes(`Agent ${i}`), 100_000n, 1))
    this.state = edit.finish()
    this.#manifest = manifestOf(this.state)
    this.#chunksByRoot = new Map(this.#manifest.chunkRefs.map(place => [place.root, place]))
    const header = { ...headerOver(this.state, this.state.height), txRoot: transactionRoot([]) }
    const proposer = chain.signers.get(toHex(header.proposer))!
    const members = this.state.currentSet.weights
    const entries = [...members].map(([key, weight]) => ({ publicKey: chain.signers.get(key)!.publicKey, weight }))
    this.#snapshot = {
      headers: [
        makeStateHeader(header, this.state, finalisedBy(chain.network.networkId, header, entries, chain.signers))
      ],
      blocks: [
        {
          header,
          signature: proposer.sign(proposalBytes(chain.network.networkId, blockHash(chain.network.networkId, header))),
          transactions: []
        }
      ],
      manifest: this.#manifest.bytes
    }
  }

  answer(request: SnapshotSyncRequest, corrupt: boolean): Reply {
    if (request.kind === 'manifest') return { name: 'manifestReply', value: this.#snapshot }
    if (request.kind === 'chunks') {
      const chunks = request.roots.map(root => chunkOf(this.state, this.#chunksByRoot.get(root)!))
      return {
        name: 'chunksReply',
        value: {
          chunks: corrupt
            ? chunks.map(bytes => bytes.map((byte, i) => (i === bytes.length - 1 ? byte ^ 1 : byte)))
            : chunks
        }
      }
    }
    const { above, height } = request.query
    const later = this.chain.headers.filter(({ header }) => header.height > above)
    const found = later.filter(({ header }) => header.height <= height).at(-1) ?? later[0]
    return { name: 'stateHeaderReply', value: { headers: found === undefined ? [] : [found] } }
  }
}

const REQUESTS = {
  manifest: 'manifestRequest',
  stateHeader: 'stateHeaderRequest',
  chunks: 'chunksRequest'
} as const satisfies Record<SnapshotSyncRequest['kind'], RequestName>

function measure(chain: LightChain, agents: number): Row {
  const server = new SnapshotServer(chain, agents)
  const { networkId } = chain.network
  const ingress = new Ingress({ networkId, finalHeight: () => 0, setAt: () => null, isAgent: () => true })
  const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
  const sync = new SnapshotSync(
    chain.network,
    genesisTrust(chain.genesis),
    genesisState(chain.genesis, new StateIndex()),
    0
  )
  sync.setPeers([BYZANTINE, STALLED, ...HONEST])
  let [bytes, headers, next] = [0, 0, 0]
  const started = performance.now()
  const pending: { id: number; request: SnapshotSyncRequest }[] = []
  while (sync.phase !== 'complete') {
    for (const request of sync.nextRequests(next, 8)) {
      sync.sent(++next, request)
      if (request.kind === 'chunks') bytes += encodeMessage('chunksRequest', { roots: rootBytes(request.roots) }).length
      pending.push({ id: next, request })
    }
    const index = pending.findIndex(({ request }) => request.peer !== STALLED)
    if (index === -1) {
      // Only requests to the stalled peer are pending, so time out the oldest.
      const timedOut = pending.shift()
      if (timedOut === undefined) throw new Error(`the sync stopped in phase ${sync.phase}`)
      sync.failed(timedOut.id, next)
      next += 60_000
      continue
    }
    const { id, request } = pending.splice(index, 1)[0]!
    const answer = server.answer(request, request.peer === BYZANTINE)
    const wire = encodeMessage(answer.name, answer.value as never)
    bytes += wire.length
    const message = ingress.admitSync(ingress.openReply(REQUESTS[request.kind], wire), check => verifier.verify(check))
    if (isRejection(message)) throw new Error(`ingress rejected a reply: ${message.code}`)
    if (message.kind === 'manifestReply') sync.handleManifest(id, message.value)
    if (message.kind === 'stateHeaderReply') headers++
    if (message.kind === 'stateHeaderReply') sync.handleStateHeader(id, message.value.headers[0] ?? null)
    if (message.kind === 'chunksReply') sync.handleChunks(id, message.value.chunks)
    if (sync.phase === 'stored') sync.handleStoredChunks([], true)
  }
  const { total } = sync.progress
  const { state } = sync.outcome(new StateIndex())
  const ms = performance.now() - started
  if (state.root.some((byte, i) => byte !== server.state.root[i]))
    throw new Error('the synced state differs from the state on the server')
  return {
    what: `${agents} agents: ${total} chunks, ${headers} state headers`,
    absolute: formatDuration(ms),
    ratio: `${(bytes / 1024).toFixed(0)} KiB`
  }
}

export function sync(): Report {
  const chain = createLightChain({
    founders: VALIDATORS,
    blocks: BLOCKS,
    changes: SET_CHANGES,
    replaced: REPLACED_PER_CHANGE
  })
  return {
    title: `State sync: ${BLOCKS} blocks, ${VALIDATORS} validators, ${SET_CHANGES} set changes, four peers (one Byzantine, one stalled)`,
    ratioOf: 'transferred',
    rows: AGENTS.map(agents => measure(chain, agents))
  }
}
