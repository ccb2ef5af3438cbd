/**
 * Answers proof queries that need the store or peers. These queries concern blocks that are no
 * longer in memory, and eras (runs of 256 blocks) for which the state holds only a Merkle root.
 */
import { fromUtf8, toHex, utf8 } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { lightNetwork, linkStateHeader } from '#core/light/stateHeader'
import { RECENT_HASHES } from '#core/limits'
import { eraOf, eraPath, isRecent, prove } from '#core/proofs/prove'
import type { BlockBody } from '#core/proofs/prove'
import type { StateProof } from '#core/proofs/proofSchema'
import { formatSubject, parseSubject } from '#core/proofs/subject'
import type { Subject } from '#core/proofs/subject'
import { openProof } from '#core/proofs/verifyProof'
import type { OpenedProof } from '#core/proofs/verifyProof'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import { Block } from '#core/schema'
import { encodeMessage } from '#core/encoding/wire'
import type { Input } from '../../base/messages.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { NodeStore, PeerId } from '../../ports.ts'
import { apiFailure } from '../../intents/rejectionMessages.ts'
import type { ApiResult } from '#shared/apiResult'
import { EraCache } from './eraCache.ts'
import { proofFileOf } from '../../queries/proofFileOf.ts'
import { proofOf, replyOf } from '../../queries/proofService.ts'
import type { Prover, StoredProofData } from '../../queries/proofService.ts'

/**
 * Maximum number of peers to ask for a proof of an old block. Most have pruned it too, and archives
 * do not advertise themselves.
 */
const MAX_PEERS_ASKED = 16
/** Error codes for a block that is unavailable locally but that a peer may still have. */
const PRUNED_CODES: ReadonlySet<string> = new Set(['too-old', 'unknown-block'])

/** Sends proof requests to other nodes. */
export interface ProofPeers {
  peers(): PeerId[]
  /** Never rejects. The reply has passed inbound verification, including its signatures. */
  ask(peer: PeerId, proofRequest: Uint8Array): Promise<Extract<Input, { type: 'reply' }>['result']>
}

/**
 * Opens a peer's proof if its header is on this node's final chain or links to the newest final
 * block. Returns null otherwise.
 * @param proof a proof whose signatures are already verified
 */
export function openProofOnOwnChain(
  { genesis, tree }: Pick<NodeCore, 'genesis' | 'tree'>,
  subject: Subject,
  proof: StateProof
): OpenedProof | null {
  const opened = openProof(lightNetwork(genesis), subject, proof)
  if (!opened.ok) return null
  const { state } = opened.value.stateHeader
  const { final } = tree
  const entry = tree.get(toHex(state.hash))
  if (entry !== undefined && entry.height <= final.height)
    return entry === final || tree.isAncestor(entry, final) ? opened.value : null
  const { stateRoot, timestamp } = final.header
  const linked = linkStateHeader(
    { height: final.height, hash: final.hashBytes, stateRoot, timestamp, sets: final.state!.sets },
    opened.value.stateHeader
  )
  return linked.ok ? opened.value : null
}

export class ProofQueries {
  readonly #core: Prover & Pick<NodeCore, 'genesis'>
  readonly #store: Pick<NodeStore, 'block' | 'range'>
  readonly #peers: ProofPeers
  readonly #eras: EraCache

  constructor(core: Prover & Pick<NodeCore, 'genesis'>, store: Pick<NodeStore, 'block' | 'range'>, peers: ProofPeers) {
    this.#core = core
    this.#store = store
    this.#peers = peers
    this.#eras = new EraCache(core.genesis, store)
  }

  /**
   * Builds a proof from memory or from the store. Fails with `too-old` if blocks of the subject's
   * era have been pruned.
   */
  async proofOf(text: string): Promise<Result<StateProof>> {
    const proof = proofOf(this.#core, text)
    if (proof.ok || !PRUNED_CODES.has(proof.code)) return proof
    const subject = parseSubject(text)
    const stored = subject.ok ? await this.#readStored(subject.value).catch(() => null) : null
    // The final state may have advanced during the read, so prove against the newest one.
    return stored === null ? proof : proofOf(this.#core, text, stored)
  }

  /**
   * Returns a proof file that links the value to the validators' signatures.
   * @param askPeers whether to ask peers for data that this node has pruned
   */
  async file(text: string, askPeers: boolean): Promise<ApiResult<string>> {
    const proof = await (askPeers ? this.findProof(text) : this.proofOf(text))
    const file = proof.ok ? proofFileOf(this.#core, proof.value) : proof
    return file.ok ? file : apiFailure(file)
  }

  /**
   * Finds a proof for the local user. If this node has pruned the data, it asks its peers in turn
   * and accepts the first proof that links to its own final chain.
   */
  async findProof(text: string): Promise<Result<StateProof>> {
    const own = await this.proofOf(text)
    if (own.ok || !PRUNED_CODES.has(own.code)) return own
    const subject = parseSubject(text)
    const found = subject.ok ? await this.#askPeers(subject.value) : null
    return found === null ? own : ok(found)
  }

  async #askPeers(subject: Subject): Promise<StateProof | null> {
    const request = encodeMessage('proofRequest', { subject: utf8(formatSubject(subject)) })
    for (const peer of this.#peers.peers().slice(0, MAX_PEERS_ASKED)) {
      const answer = await this.#peers.ask(peer, request)
      const [proof] = answer.ok && answer.value.kind === 'proofReply' ? answer.value.value.proof : []
      if (proof !== undefined && openProofOnOwnChain(this.#core, subject, proof) !== null) return proof
    }
    return null
  }

  async #readStored(subject: Subject): Promise<StoredProofData | null> {
    if (subject.kind === 'block') return this.#withEra(subject.height, null)
    if (subject.kind !== 'transaction') return null
    const hash = typeof subject.block === 'number' ? await this.#finalHashAt(subject.block) : subject.block
    const found = hash === undefined ? null : await this.#store.block(toHex(hash))
    const block = found === null ? null : decode(Block, found.bytes)
    return block?.ok ? this.#withEra(block.value.header.height, block.value) : null
  }

  /** Takes the hash from the state's records, because the store can also hold a sibling of a final block. */
  async #finalHashAt(height: number): Promise<Uint8Array | undefined> {
    const { entry } = this.#core.light.provableState()!
    if (height === entry.height) return entry.hashBytes
    const record =
      entry.state!.blockRecord(height) ?? (await this.#withEra(height, null)).records?.[height % RECENT_HASHES]
    return record?.hash
  }

  async #withEra(height: number, body: BlockBody | null): Promise<StoredProofData> {
    const { networkId, light } = this.#core
    const provable = light.provableState()
    const era = eraOf(height)
    if (provable === null || isRecent(height, provable.entry.height)) return { body, era: null, records: null }
    const root = prove(
      networkId,
      provable.header,
      provable.entry.state!,
      { kind: 'state', path: eraPath(height) },
      () => null
    )
    return { body, era, records: root.ok ? await this.#eras.records(era, root.value.claim[0]!.value) : null }
  }

  /** @returns an encoded `proofReply` */
  async answer(subject: Uint8Array): Promise<Uint8Array> {
    return encodeMessage('proofReply', replyOf(await this.proofOf(fromUtf8(subject) ?? '')))
  }
}
