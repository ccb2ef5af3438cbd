/**
 * Records what the two halves of a partition do. The host's node votes in one of them if it is the room's
 * anchor, and is otherwise suspended.
 *
 * A block counts as final for a half only with verified commit votes from a quorum that needs
 * nobody from the other half. Tentative blocks are unverified. They are shown if most of a half's voters
 * report them, and never affect the verdict.
 */
import type { ClassBlock, PartitionSide, StudentReport } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { SIDES, smallerHalf } from '#shared/classroom/halves'
import type { Side } from '#shared/classroom/halves'
import { certificateChecks, inspectCertificate } from '#core/consensus/certificates'
import { verifyZip215 } from '#core/crypto/ed25519'
import { blockHash } from '#core/crypto/signing'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import type { Schema } from '#core/encoding/codec'
import { Certificate, Header, VOTE_FINALISE } from '#core/schema'
import { isQuorum } from '#core/state/worldState'
import type { VerifiedBlock, Weights } from '#node/views/finalityView'
import { classBlockOf } from './finalBlockLog.ts'
import type { FinalBlockLog } from './finalBlockLog.ts'
import { totalWeight } from './roomSnapshot.ts'
import type { RoomSnapshot } from './roomSnapshot.ts'
import { MAX_REPORTED_BLOCKS } from './studentReport.ts'

/** The maximum number of final blocks that are kept for each half. */
const MAX_FINAL_BLOCKS = 64

type CertifiedBlock = Pick<VerifiedBlock, 'height' | 'hash' | 'proposer' | 'timestamp'> & { signers: readonly Hex[] }

export class PartitionLog {
  readonly room: RoomSnapshot
  readonly chain: FinalBlockLog
  readonly settledAt: number
  /** The students in each half, and the server if it is in one. */
  readonly members: Record<Side, Set<Hex>>
  /** The timestamp of the latest block that both halves finalised together during the partition. */
  bridgedAt: number | null = null
  /** The height of the last final block that may have reached both halves. Only later ones affect the verdict. */
  #baseHeight: number
  /** The last one that did reach both. It is lower if a half with a quorum went on while the partition took effect. */
  #sharedHeight: number
  /** In ascending order of height. */
  readonly #finals: Record<Side, ClassBlock[]> = { left: [], right: [] }
  /** Each voter's latest report of its blocks that are not final. */
  readonly #reports = new Map<Hex, readonly ClassBlock[]>()
  /** Students who have sent an invalid signature. Their later proofs cost no verification. */
  readonly #forgers = new Set<Hex>()

  /**
   * @param room the room when the partition began
   * @param settledAt blocks with a timestamp up to this time precede the partition
   */
  constructor(halves: Record<Side, readonly Hex[]>, room: RoomSnapshot, chain: FinalBlockLog, settledAt: number) {
    this.room = room
    this.chain = chain
    this.settledAt = settledAt
    this.members = { left: new Set(halves.left), right: new Set(halves.right) }
    this.#baseHeight = this.#sharedHeight = chain.height
  }

  /** The validator set that has to finalise the first block after the halves' last common one. */
  get weights(): Weights {
    return this.#weightsAt(this.#baseHeight + 1)
  }

  /** Beyond the decided sets, returns the last one, which is all that a suspended host can know. */
  #weightsAt(height: number): Weights {
    return this.room.decidedSets.findLast(set => set.height <= height)?.weights ?? this.room.weights
  }

  sideOf(publicKey: Hex): Side | null {
    return SIDES.find(side => this.members[side].has(publicKey)) ?? null
  }

  /** Null if the host's node is in neither half. */
  get serverSide(): Side | null {
    return this.sideOf(this.room.self)
  }

  /**
   * The nodes that the server must not hear if it is in a half, otherwise null. They are the other half, and the
   * validators outside both, whose votes would strengthen the server's half. A hall's other students keep following it.
   */
  get cutFromServer(): Hex[] | null {
    const { members, room, serverSide } = this
    if (serverSide === null) return null
    const validators = room.decidedSets.flatMap(({ weights }) => [...weights.keys()])
    const divided = new Set([...members.left, ...members.right, ...room.weights.keys(), ...validators])
    return [...divided].filter(key => !members[serverSide].has(key))
  }

  /**
   * Assigns a student who joins or wakes late to the smaller half.
   * @returns false if the student already has a half
   */
  admit(publicKey: Hex): boolean {
    if (this.sideOf(publicKey) !== null) return false
    const { members, weights } = this
    const smaller = smallerHalf(weights.get(publicKey) ?? 0, side => ({
      votes: totalWeight(weights, members[side]),
      students: members[side].size
    }))
    members[smaller].add(publicKey)
    return true
  }

  recordReport(publicKey: Hex, { blocks, finalHeight, proof }: StudentReport): void {
    const ownSide = this.sideOf(publicKey)
    if (ownSide === null || !this.weights.has(publicKey)) return
    const receivedHeight = this.#finals[ownSide].length === 0 ? Math.min(finalHeight, this.#baseHeight) : 0
    this.#sharedHeight = Math.max(this.#sharedHeight, receivedHeight)
    // A node that has not received the command yet, or has opted out, reports nothing.
    if (blocks.length > 0 || proof !== undefined) this.#reports.set(publicKey, blocks)
    // No block is final without an anchor that votes, so its own chain needs no proofs.
    if (proof === undefined || this.serverSide !== null || this.#forgers.has(publicKey)) return
    const block = this.#verify(publicKey, proof)
    if (block === null) return
    // Signatures beyond a quorum are ignored, so that adding one cannot spoil a half's certificate.
    const weights = this.#weightsAt(block.height)
    const hasSigned = (side: Side): boolean =>
      isQuorum(
        totalWeight(
          weights,
          block.signers.filter(key => this.members[side].has(key))
        ),
        totalWeight(weights)
      )
    this.#recordCertified(block, SIDES.find(hasSigned))
  }

  /** Records a block that the host's node has finalised during the partition, in which it votes. */
  recordOwn({ signers, weights, ...block }: VerifiedBlock): void {
    const { serverSide } = this
    if (signers === null || serverSide === null) return
    const cutOff = new Set(this.cutFromServer)
    // The half's set changes as it goes on, so its quorum can include students who have got a seat since.
    const ownSigners = signers.filter(key => !cutOff.has(key))
    const hasSignedAlone = isQuorum(totalWeight(weights, ownSigners), totalWeight(weights))
    this.#recordCertified(block, hasSignedAlone ? serverSide : undefined)
  }

  /** @param side the half whose votes in the certificate are a quorum, if any */
  #recordCertified(block: Omit<CertifiedBlock, 'signers'>, side: Side | undefined): void {
    const isSettled = block.timestamp > this.settledAt
    if (side === undefined || !isSettled) this.#baseHeight = block.height
    if (side !== undefined) return this.#addFinal(side, block)
    this.#sharedHeight = block.height
    if (isSettled) this.bridgedAt = block.timestamp
  }

  /**
   * Records a block from the time of the partition that the host's node has verified after the
   * heal. A certificate from both halves proves nothing here, because it may be newer than the heal.
   */
  recordHealed({ signers, ...block }: VerifiedBlock): void {
    if (signers === null || block.timestamp <= this.settledAt) return
    const side = SIDES.find(each => signers.every(key => this.members[each].has(key)))
    if (side !== undefined) this.#addFinal(side, block)
  }

  /** Returns null unless the proof is new and holds valid commit votes of a quorum. */
  #verify(sender: Hex, proof: NonNullable<StudentReport['proof']>): CertifiedBlock | null {
    const header = decodeHex(Header, proof.header)
    const certificate = decodeHex(Certificate, proof.certificate)
    if (header === null || certificate?.kind !== VOTE_FINALISE || inspectCertificate(certificate) !== null) return null
    const { height } = certificate
    const hash = toHex(certificate.hash)
    const isOld = (side: Side): boolean => {
      const finals = this.#finals[side]
      return finals.some(block => block.hash === hash) || height < (finals[0]?.height ?? 0)
    }
    if (height <= this.#baseHeight || SIDES.some(isOld)) return null
    const networkId = fromHex(this.room.networkId)!
    if (header.height !== height || !equalBytes(blockHash(networkId, header), certificate.hash)) return null
    const weights = this.#weightsAt(height)
    const signatures = certificate.signatures.filter(({ voter }) => weights.has(toHex(voter)))
    const signers = signatures.map(({ voter }) => toHex(voter))
    if (!isQuorum(totalWeight(weights, signers), totalWeight(weights))) return null
    if (!certificateChecks(networkId, { ...certificate, signatures }).every(check => verifyZip215(check))) {
      this.#forgers.add(sender)
      return null
    }
    const timestamp = header.timestamp - this.room.roomAheadMs
    return { height, hash, proposer: toHex(header.proposer), timestamp, signers }
  }

  #addFinal(side: Side, block: Omit<CertifiedBlock, 'signers'>): void {
    const others = this.#finals[side].filter(({ height }) => height !== block.height)
    this.#finals[side] = [...others, classBlockOf(block, true)]
      .sort((a, b) => a.height - b.height)
      .slice(-MAX_FINAL_BLOCKS)
  }

  finalsOf(side: Side): ClassBlock[] {
    return this.#finals[side].filter(({ height }) => height > this.#baseHeight)
  }

  /** Whether the halves have finalised different blocks at one height. */
  get hasConflict(): boolean {
    const right = this.finalsOf('right')
    return this.finalsOf('left').some(a => right.some(b => a.height === b.height && a.hash !== b.hash))
  }

  #tentativeBlocks(side: Side, above: number): ClassBlock[] {
    const members = this.members[side]
    const reports = [...members].flatMap(key => (this.#reports.has(key) ? [this.#reports.get(key)!] : []))
    const support = new Map<string, { block: ClassBlock; count: number }>()
    for (const blocks of reports)
      for (const block of new Map(blocks.map(each => [each.height, each])).values()) {
        if (block.height <= above || block.height > above + MAX_REPORTED_BLOCKS || !members.has(block.maker)) continue
        const id = `${block.height}/${block.hash}/${block.maker}`
        support.set(id, { block, count: (support.get(id)?.count ?? 0) + 1 })
      }
    return [...support.values()]
      .flatMap(({ block, count }) => (2 * count > reports.length ? [{ ...block, final: false }] : []))
      .sort((a, b) => a.height - b.height)
  }

  /** @param isHealed whether the host's node has caught up after the partition */
  view(side: Side, isHealed: boolean): PartitionSide {
    const finals = this.#finals[side].filter(({ height }) => height > this.#sharedHeight)
    const top = finals.at(-1)?.height
    const tentative = this.#tentativeBlocks(side, top ?? this.#sharedHeight)
    return {
      voters: totalWeight(this.weights, this.members[side]),
      ...(side === this.serverSide && { hasServer: true }),
      sharedHeight: this.#sharedHeight,
      blocks: [...finals, ...tentative],
      // A certificate also finalises the ancestors whose own certificates the host has missed.
      finals: top === undefined ? 0 : top - finals[0]!.height + 1,
      dropped: isHealed ? tentative.filter(({ hash, height }) => this.chain.hashAt(height) !== hash).length : null
    }
  }
}

function decodeHex<T>(schema: Schema<T>, text: string): T | null {
  const bytes = fromHex(text)
  const decoded = bytes === null ? null : decode(schema, bytes)
  return decoded?.ok === true ? decoded.value : null
}
