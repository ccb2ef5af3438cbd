/**
 * Checks a proof file step by step, from the proved value back to genesis or a trusted checkpoint.
 * Each step checks only the values stated in the file, not the output of earlier steps, so an
 * altered byte fails just the steps that read it. The proof is valid if every step passes.
 *
 * The steps run in this order: (a transaction's signature →) value → Merkle branch → (era root →
 * Merkle branch →) state root → block hash → validator sets → signatures → quorum → link to the
 * previous state header → … → genesis or checkpoint.
 */
import { PostPayload } from '../channels/schema.ts'
import { decode } from '../encoding/codec.ts'
import { equalBytes, fromUtf8, toHex } from '../encoding/bytes.ts'
import { anchorOf, checkAnchorVote } from '../consensus/anchor.ts'
import { certificateChecks, certificateWeight } from '../consensus/certificates.ts'
import { epochOf } from '../consensus/validatorSet.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import type { SyncVerifier } from '../crypto/verifier.ts'
import { decodeGenesis } from '../chain/genesis.ts'
import { newerRulesFailure, newerRulesOf } from '../chain/newerRules.ts'
import type { StateHeader } from '../light/schema.ts'
import { genesisTrust, inspectStateHeader, lightNetwork, linkStateHeader, SETS_PATH } from '../light/stateHeader.ts'
import type { LightNetwork, Link, TrustedState } from '../light/stateHeader.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { BlockRecord, Header, RecentBlocks, State, Transaction, TransactionList } from '../schema.ts'
import type { Genesis } from '../schema.ts'
import { blockHash, networkIdOf } from '../crypto/signing.ts'
import { isQuorum, quorumWeight, validatorSet } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'
import { TX_POST } from '../transactions/dispatcher.ts'
import { bytesOf, certificateIn, parseHeader, toStateHeader, valueOr } from './fileHeaders.ts'
import type { ParsedStateHeader } from './fileHeaders.ts'
import { depthOf, pairHash, resolvePath } from './merkleBranch.ts'
import type { Path, PathTarget, CompositeSchema } from './merkleBranch.ts'
import { decodeHex } from './proofFile.ts'
import type { FileBlock, FileClaim, ProofFile } from './proofFile.ts'
import { AGENTS_PATH, eraPath, pathInEra, recentRecordPath } from './prove.ts'
import { senderCheckIn, senderFailure } from './senderSignature.ts'
import { formatPath, parsePath } from './subject.ts'

/** The kind of check that a step performs. */
export type StepKind =
  | 'sender'
  | 'path'
  | 'value'
  | 'pair'
  | 'root'
  | 'block'
  | 'ancestor'
  | 'descendant'
  | 'signature'
  | 'quorum'
  | 'anchor'
  | 'link'
  | 'checkpoint'
  | 'genesis'

/**
 * A field of the file that a step reads. `pointer` is its JSON pointer (RFC 6901). `value` is hex,
 * or plain text for paths and numbers.
 */
export interface StepInput {
  pointer: string
  label: string
  value: string
}

export interface ProofStep {
  kind: StepKind
  /** The part of the file being checked: `sender`, `claim`, `era`, `block`, `agents/<i>`, `chain/<i>` or `trust`. */
  section: string
  ok: boolean
  /** The failure code, or null if the step passed. */
  code: string | null
  detail: string
  inputs: StepInput[]
  /** The step's output in hex, or null if the step only passes or fails. */
  output: string | null
}

/** The proved value as plain data, with bytes as hex and amounts as decimal strings. */
export interface ProvedValue {
  kind: 'state' | 'transaction' | 'head'
  path: string
  value: unknown
  /** Present if the transaction posts to a channel. `height` is that of its block. */
  message?: { sender: string; channel: string; text: string; height: number }
}

export interface ProofReport {
  ok: boolean
  network: string
  checkpoint: { height: number; hash: string } | null
  /** The block height of the state in which the value is proved. */
  height: number | null
  hash: string
  stateRoot: string | null
  timestamp: number | null
  proved: ProvedValue | null
  steps: ProofStep[]
  /** The index of the first failed step, or null if all steps passed. */
  failed: number | null
}

/**
 * The only path at which a file may prove validator sets, so that it cannot substitute another part
 * of the state.
 */
const SETS_PATH_TEXT = formatPath(SETS_PATH)

/** Converts bytes and bigints to strings, recursively, for display. */
function toPlainData(value: unknown): unknown {
  if (value instanceof Uint8Array) return toHex(value)
  if (typeof value === 'bigint') return String(value)
  if (Array.isArray(value)) return value.map(toPlainData)
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, own]) => [key, toPlainData(own)]))
  return value
}

function messageOf({ kind, sender, payload }: Transaction, block: FileBlock): Pick<ProvedValue, 'message'> {
  const post = kind === TX_POST ? valueOr(decode(PostPayload, payload)) : null
  const header = valueOr(decodeHex(Header, block.header))
  if (post === null || header === null) return {}
  const channel = fromUtf8(post.channel)
  const text = fromUtf8(post.text)
  if (channel === null || text === null) return {}
  return { message: { sender: toHex(sender), channel, text, height: header.height } }
}

/**
 * Caches the most recently decoded genesis and its trusted state. A user may alter one field of a
 * proof after another, and each recheck needs the same genesis.
 */
let genesisCache: { text: string; genesis: Genesis | null; trust: TrustedState | null } = {
  text: '',
  genesis: null,
  trust: null
}

function cachedGenesis(text: string): typeof genesisCache {
  if (genesisCache.text !== text) genesisCache = { text, genesis: valueOr(decodeGenesis(bytesOf(text))), trust: null }
  return genesisCache
}

class ProofChecker {
  readonly steps: ProofStep[] = []
  readonly #file: ProofFile
  readonly #verifier: SyncVerifier
  readonly #genesis: Genesis | null
  readonly #networkId: Uint8Array
  readonly #parsed: ParsedStateHeader[]

  constructor(file: ProofFile, verifier: SyncVerifier) {
    this.#file = file
    this.#verifier = verifier
    this.#genesis = cachedGenesis(file.genesis).genesis
    this.#networkId = bytesOf(file.network)
    this.#parsed = file.chain.map(parseHeader)
  }

  run(): ProofReport {
    const file = this.#file
    const last = file.chain.length - 1
    const target = this.#parsed[last]!
    const root = target.header?.stateRoot ?? null
    if (file.block !== null) this.#checkTransactionBlock(file.block)
    if (file.era !== null) this.#checkEra(file.era, file.claim)
    if (file.claim !== null) {
      if (file.block !== null) this.#checkAncestor(file.block, file.claim, file.era)
      else if (file.era !== null) this.#checkEraRecord(file.era, file.claim)
      this.#checkClaim('claim', '/claim', State, file.claim, root, `/chain/${last}/header`, 'state root')
    } else if (file.block !== null) this.#checkSameBlock(file.block, last)
    for (const [i, claim] of (file.agents ?? []).entries()) {
      const path = formatPath([...AGENTS_PATH, Number.parseInt(claim.path.split('/')[2] ?? '') || 0])
      this.#checkClaim(`agents/${i}`, `/agents/${i}`, State, claim, root, `/chain/${last}/header`, 'state root', path)
    }
    for (let i = last; i >= 0; i--) this.#checkStateHeader(i)
    this.#checkTrustRoot()
    const failed = this.steps.findIndex(step => !step.ok)
    return {
      ok: failed === -1,
      network: file.network,
      checkpoint: file.checkpoint,
      height: target.header?.height ?? null,
      hash: file.chain[last]!.hash,
      stateRoot: root === null ? null : toHex(root),
      timestamp: target.header?.timestamp ?? null,
      proved: this.#provedValue(),
      steps: this.steps,
      failed: failed === -1 ? null : failed
    }
  }

  #provedValue(): ProvedValue | null {
    const { block, claim, era } = this.#file
    if (block !== null) {
      const transaction = decodeHex(Transaction, block.claim.value)
      return transaction.ok
        ? {
            kind: 'transaction',
            path: `${block.hash}/${block.claim.path}`,
            value: toPlainData(transaction.value),
            ...messageOf(transaction.value, block)
          }
        : null
    }
    if (claim === null) {
      const header = this.#parsed.at(-1)!.header
      return header === null ? null : { kind: 'head', path: '', value: toPlainData(header) }
    }
    const innermost = era ?? claim
    const resolved = resolvePath(era === null ? State : RecentBlocks, parsePath(innermost.path) ?? [])
    const value = resolved.ok ? decodeHex(resolved.value.type, innermost.value) : resolved
    return value.ok
      ? {
          kind: 'state',
          path: era === null ? claim.path : `${claim.path}/${era.path}`,
          value: toPlainData(value.value)
        }
      : null
  }

  #addStep(
    section: string,
    kind: StepKind,
    inputs: StepInput[],
    failure: { code: string; detail: string } | null,
    output: string | null = null,
    detail = ''
  ): void {
    this.steps.push({
      kind,
      section,
      ok: failure === null,
      code: failure?.code ?? null,
      detail: failure?.detail ?? detail,
      inputs,
      output
    })
  }

  /**
   * Uses the network id stated in the file. A separate step checks that it is the hash of the
   * genesis.
   */
  #network(genesis: Genesis): LightNetwork {
    return { ...lightNetwork(genesis), networkId: this.#networkId }
  }

  #networkInput(): StepInput {
    return { pointer: '/network', label: 'network id', value: this.#file.network }
  }

  #genesisInput(): StepInput {
    return { pointer: '/genesis', label: 'genesis', value: this.#file.genesis }
  }

  // -------------------------------------------------------------------------------------- branches

  /**
   * Checks a claim, which is a value with its Merkle branch. The steps hash the value into a leaf
   * and then hash each pair of nodes, up to the root stated at `rootPointer`.
   */
  #checkClaim(
    section: string,
    at: string,
    schema: CompositeSchema,
    claim: FileClaim,
    root: Uint8Array | null,
    rootPointer: string,
    rootLabel: string,
    onlyPath: string | null = null
  ): void {
    const path = { pointer: `${at}/path`, label: 'path', value: claim.path }
    const index = { pointer: `${at}/index`, label: 'index', value: claim.index }
    const resolved = resolvePath(schema, parsePath(claim.path) ?? [])
    const wrongPath =
      onlyPath !== null && onlyPath !== claim.path
        ? fail('bad-path', `this value must be proved at the path ${onlyPath}`)
        : null
    this.#addStep(
      section,
      'path',
      [path, index],
      wrongPath ?? pathFailure(resolved, claim),
      null,
      `${claim.siblings.length} levels below the root`
    )
    const leaf = leafOf(resolved, claim)
    const leafInput = { pointer: `${at}/leaf`, label: 'leaf', value: claim.leaf }
    const value = { pointer: `${at}/value`, label: 'value', value: claim.value }
    this.#addStep(
      section,
      'value',
      [value, path, leafInput],
      hashFailure(leaf, claim.leaf, 'the value'),
      leaf.ok ? toHex(leaf.value) : null
    )
    let child = leafInput
    let gindex = BigInt(claim.index)
    claim.siblings.forEach((sibling, i) => {
      const siblingInput = { pointer: `${at}/siblings/${i}`, label: 'sibling', value: sibling }
      const stated = { pointer: `${at}/nodes/${i}`, label: 'parent', value: claim.nodes[i] ?? '' }
      const pair = gindex % 2n === 0n ? [child, siblingInput] : [siblingInput, child]
      const parent = pairHash(bytesOf(pair[0]!.value), bytesOf(pair[1]!.value))
      this.#addStep(
        section,
        'pair',
        [...pair, stated, index],
        hashFailure(ok(parent), stated.value, 'the pair'),
        toHex(parent)
      )
      child = { ...stated, label: 'child' }
      gindex /= 2n
    })
    const stated = root === null ? '' : toHex(root)
    const failure =
      root === null
        ? fail('unreadable', 'the header cannot be decoded')
        : child.value === stated
          ? null
          : fail('root-mismatch', `the branch does not lead to the ${rootLabel}`)
    this.#addStep(
      section,
      'root',
      [child, { pointer: rootPointer, label: rootLabel, value: stated }],
      failure,
      child.value
    )
  }

  // ---------------------------------------------------------------------------------------- blocks

  #checkBlockHash(
    section: string,
    at: string,
    kind: 'block' | 'descendant',
    block: FileBlock,
    parent: { pointer: string; hash: string } | null
  ): void {
    const header = decodeHex(Header, block.header)
    const inputs = [
      { pointer: `${at}/header`, label: 'header', value: block.header },
      { pointer: `${at}/hash`, label: 'block hash', value: block.hash },
      this.#networkInput()
    ]
    if (parent !== null) inputs.push({ pointer: parent.pointer, label: 'parent', value: parent.hash })
    const hash: Result<Uint8Array> = header.ok ? ok(blockHash(this.#networkId, header.value)) : header
    const parentError =
      header.ok && parent !== null && toHex(header.value.parent) !== parent.hash
        ? fail('bad-parent', 'this block is not a child of the previous block')
        : null
    this.#addStep(
      section,
      kind,
      inputs,
      hashFailure(hash, block.hash, 'the header') ?? parentError,
      hash.ok ? toHex(hash.value) : null,
      header.ok ? `#${header.value.height}` : ''
    )
  }

  /** Checks the transaction's signature, its branch and the hash of the block that contains it. */
  #checkTransactionBlock(block: NonNullable<ProofFile['block']>): void {
    const transaction = { pointer: '/block/claim/value', label: 'transaction', value: block.claim.value }
    this.#addStep('sender', 'sender', [transaction, this.#networkInput()], senderFailure(this.#file, this.#verifier))
    const header = valueOr(decodeHex(Header, block.header))
    this.#checkClaim(
      'block',
      '/block/claim',
      TransactionList,
      block.claim,
      header?.txRoot ?? null,
      '/block/header',
      'transaction root',
      // A longer path would let a payload, whose bytes its sender chose, pass for another's transaction.
      block.claim.path.split('/')[0]
    )
    this.#checkBlockHash('block', '/block', 'block', block, null)
  }

  /**
   * Checks the Merkle branch from an old block's record to the root of its era (a run of 256
   * blocks). `claim` in turn proves that root.
   */
  #checkEra(era: FileClaim, claim: FileClaim | null): void {
    this.#checkClaim(
      'era',
      '/era',
      RecentBlocks,
      era,
      claim === null ? null : bytesOf(claim.value),
      '/claim/value',
      'era root'
    )
  }

  /**
   * Checks that the block's hash is proved at the path where the state stores that ancestor's hash.
   * Anywhere else, the 32 bytes could be data that an attacker chose.
   */
  #checkAncestor(block: FileBlock, claim: FileClaim, era: FileClaim | null): void {
    const header = valueOr(decodeHex(Header, block.header))
    const storedHashClaim = era ?? claim
    const at = era === null ? '/claim' : '/era'
    const inputs = [
      { pointer: '/block/hash', label: 'block hash', value: block.hash },
      {
        pointer: `${at}/value`,
        label: era === null ? 'hash in the state' : 'hash in the era',
        value: storedHashClaim.value
      },
      ...this.#pathInputs(claim, era),
      { pointer: '/block/header', label: 'header', value: block.header }
    ]
    const pathError = this.#recordPathFailure(header?.height ?? null, claim, era, ['hash'])
    this.#addStep(
      'block',
      'ancestor',
      inputs,
      pathError ??
        (storedHashClaim.value === block.hash
          ? null
          : fail('other-block', 'the state stores a different hash for this height')),
      storedHashClaim.value
    )
  }

  /**
   * Checks that an old block's record is proved at the path for the height that the record states.
   */
  #checkEraRecord(era: FileClaim, claim: FileClaim): void {
    const record = valueOr(decodeHex(BlockRecord, era.value))
    const inputs = [{ pointer: '/era/value', label: 'record', value: era.value }, ...this.#pathInputs(claim, era)]
    this.#addStep('era', 'ancestor', inputs, this.#recordPathFailure(record?.height ?? null, claim, era, []), era.value)
  }

  #pathInputs(claim: FileClaim, era: FileClaim | null): StepInput[] {
    const path = { pointer: '/claim/path', label: 'path', value: claim.path }
    return era === null ? [path] : [path, { pointer: '/era/path', label: 'path in the era', value: era.path }]
  }

  /**
   * Checks that the Merkle proofs (claims) use the state paths at which the record of the block at
   * `height` is stored.
   * @param height the block's height, or null if it could not be decoded
   */
  #recordPathFailure(
    height: number | null,
    claim: FileClaim,
    era: FileClaim | null,
    part: Path
  ): ReturnType<typeof fail> | null {
    if (height === null) return fail('unreadable', 'the block height cannot be decoded')
    const expected = formatPath(era === null ? [...recentRecordPath(height), ...part] : eraPath(height))
    if (claim.path !== expected) return fail('bad-path', `this block must be proved at the path ${expected}`)
    const inEra = formatPath(pathInEra(height, part))
    return era === null || era.path === inEra
      ? null
      : fail('bad-path', `within its era, this block must be proved at the path ${inEra}`)
  }

  #checkSameBlock(block: FileBlock, last: number): void {
    const own = { pointer: `/chain/${last}/hash`, label: 'final block', value: this.#file.chain[last]!.hash }
    const failure =
      own.value === block.hash ? null : fail('other-block', 'this block is not the final block of the proof')
    this.#addStep(
      'block',
      'ancestor',
      [{ pointer: '/block/hash', label: 'block hash', value: block.hash }, own],
      failure,
      own.value
    )
  }

  // --------------------------------------------------------------------------------- state headers

  #checkStateHeader(i: number): void {
    const entry = this.#file.chain[i]!
    const section = `chain/${i}`
    const at = `/chain/${i}`
    const { header } = this.#parsed[i]!
    this.#checkBlockHash(section, at, 'block', entry, null)
    entry.descendants.forEach((block, k) => {
      const above =
        k === 0
          ? { pointer: `${at}/hash`, hash: entry.hash }
          : { pointer: `${at}/descendants/${k - 1}/hash`, hash: entry.descendants[k - 1]!.hash }
      this.#checkBlockHash(section, `${at}/descendants/${k}`, 'descendant', block, above)
    })
    this.#checkClaim(
      section,
      `${at}/sets`,
      State,
      entry.sets,
      header?.stateRoot ?? null,
      `${at}/header`,
      'state root',
      SETS_PATH_TEXT
    )
    this.#checkCertificate(i)
    if (entry.anchor !== null) this.#checkRecoveryCheckpoint(i, entry.anchor)
    if (i > 0 || this.#file.checkpoint === null) this.#checkLink(i)
  }

  #signingSet(i: number): ValidatorSet | null {
    const { sets, certified } = this.#parsed[i]!
    if (sets === null || certified === null || this.#genesis === null) return null
    const epoch = epochOf(certified.height, this.#genesis.epochLength)
    const entries = sets.sets[epoch - sets.epoch]
    return entries === undefined ? null : validatorSet(epoch, entries)
  }

  #checkCertificate(i: number): void {
    const entry = this.#file.chain[i]!
    const section = `chain/${i}`
    const { certified } = this.#parsed[i]!
    const set = this.#signingSet(i)
    const certificate = certificateIn(entry, certified ?? { height: 0, hash: new Uint8Array(32) })
    const checks = certificateChecks(this.#networkId, certificate)
    const block = {
      pointer: certified?.pointer ?? `/chain/${i}/header`,
      label: 'signed block',
      value: toHex(certificate.hash)
    }
    entry.certificate.forEach(({ voter, signature }, k) => {
      const inputs = [
        { pointer: `/chain/${i}/certificate/${k}/voter`, label: 'signer', value: voter },
        { pointer: `/chain/${i}/certificate/${k}/signature`, label: 'signature', value: signature },
        block,
        this.#networkInput()
      ]
      const before = entry.certificate[k - 1]
      if (before !== undefined)
        inputs.push({
          pointer: `/chain/${i}/certificate/${k - 1}/voter`,
          label: 'previous signer',
          value: before.voter
        })
      const orderError =
        before !== undefined && before.voter >= voter
          ? fail('certificate-order', 'signers must be unique and in ascending order')
          : null
      const signatureError = this.#verifier.verify(checks[k]!)
        ? null
        : fail('bad-signature', 'the signature is not valid for this key and block')
      const weight = set?.weights.get(voter)
      this.#addStep(
        section,
        'signature',
        inputs,
        orderError ?? signatureError,
        null,
        weight === undefined ? '' : `weight ${weight}`
      )
    })
    const inputs = [
      { pointer: `/chain/${i}/sets/value`, label: 'validator sets', value: entry.sets.value },
      { pointer: `/chain/${i}/header`, label: 'header', value: entry.header },
      this.#genesisInput()
    ]
    const failure = quorumFailure(certificate, set, this.#genesis && anchorOf(this.#genesis))
    this.#addStep(section, 'quorum', inputs, failure, null, quorumText(certificate, set))
  }

  #checkRecoveryCheckpoint(i: number, recovery: string): void {
    const header = this.#toStateHeader(i)
    const inspected =
      header === null || this.#genesis === null
        ? fail('unreadable', 'the recovery checkpoint cannot be decoded')
        : inspectStateHeader(this.#network(this.#genesis), header)
    const signatures = this.#file.chain[i]!.certificate.length
    const signatureError =
      inspected.ok && inspected.value.checks.slice(signatures).some(check => !this.#verifier.verify(check))
        ? fail('bad-signature', "the authority's signature on the recovery checkpoint is invalid")
        : null
    this.#addStep(
      `chain/${i}`,
      'anchor',
      [{ pointer: `/chain/${i}/anchor`, label: 'anchor', value: recovery }, this.#genesisInput(), this.#networkInput()],
      inspected.ok ? signatureError : inspected
    )
  }

  #toStateHeader(i: number): StateHeader | null {
    return toStateHeader(this.#file.chain[i]!, this.#parsed[i]!)
  }

  #trustedBefore(i: number): TrustedState | null {
    if (this.#genesis === null) return null
    if (i === 0) return (cachedGenesis(this.#file.genesis).trust ??= genesisTrust(this.#genesis))
    const { header, sets } = this.#parsed[i - 1]!
    if (header === null || sets === null) return null
    const { height, stateRoot, timestamp } = header
    const named = sets.sets.map((entries, k) => validatorSet(sets.epoch + k, entries))
    return { height, stateRoot, timestamp, hash: bytesOf(this.#file.chain[i - 1]!.hash), sets: named }
  }

  #checkLink(i: number): void {
    const before = this.#trustedBefore(i)
    const header = this.#toStateHeader(i)
    let link: Result<Link> = fail('unreadable', 'this header or the previous one cannot be decoded')
    if (before !== null && header !== null) {
      const inspected = inspectStateHeader(this.#network(this.#genesis!), header)
      link = inspected.ok ? linkStateHeader(before, inspected.value) : inspected
    }
    const entry = this.#file.chain[i]!
    const inputs = [
      { pointer: `/chain/${i}/sets/value`, label: 'validator sets', value: entry.sets.value },
      i === 0
        ? this.#genesisInput()
        : {
            pointer: `/chain/${i - 1}/sets/value`,
            label: 'previous validator sets',
            value: this.#file.chain[i - 1]!.sets.value
          }
    ]
    this.#addStep(
      `chain/${i}`,
      'link',
      inputs,
      link.ok ? null : link,
      null,
      link.ok ? `${link.value.kind} ${link.value.weight}/${link.value.set.total}` : ''
    )
  }

  // ----------------------------------------------------------------------------------------- trust

  /** A link step inspects every header except a trusted checkpoint's, which has no link. */
  #inconsistency(i: number): ReturnType<typeof fail> | null {
    const header = this.#toStateHeader(i)
    if (header === null || this.#genesis === null) return fail('unreadable', 'the header cannot be decoded')
    const inspected = inspectStateHeader(this.#network(this.#genesis), header)
    return inspected.ok ? null : inspected
  }

  #checkTrustRoot(): void {
    const { checkpoint, chain } = this.#file
    if (checkpoint !== null) {
      const first = chain[0]!
      const inputs = [
        { pointer: '/checkpoint/hash', label: 'checkpoint', value: checkpoint.hash },
        { pointer: '/checkpoint/height', label: 'height', value: String(checkpoint.height) },
        { pointer: '/chain/0/hash', label: 'block hash', value: first.hash }
      ]
      const fits = checkpoint.hash === first.hash && checkpoint.height === this.#parsed[0]!.header?.height
      this.#addStep(
        'trust',
        'checkpoint',
        inputs,
        fits ? this.#inconsistency(0) : fail('other-block', 'the first header does not match the trusted checkpoint'),
        first.hash
      )
    }
    const newerRules = newerRulesOf(bytesOf(this.#file.genesis))
    const problem = newerRules === null ? 'the genesis is invalid' : newerRulesFailure(newerRules).detail
    const id = this.#genesis === null ? fail('bad-genesis', problem) : ok(networkIdOf(this.#genesis))
    this.#addStep(
      'trust',
      'genesis',
      [this.#genesisInput(), this.#networkInput()],
      hashFailure(id, this.#file.network, 'the genesis'),
      id.ok ? toHex(id.value) : null
    )
  }
}

function pathFailure(resolved: Result<PathTarget>, claim: FileClaim): ReturnType<typeof fail> | null {
  if (!resolved.ok) return resolved
  if (String(resolved.value.gindex) !== claim.index)
    return fail('bad-index', `the index does not match the path, whose index is ${resolved.value.gindex}`)
  const depth = depthOf(resolved.value.gindex)
  return claim.siblings.length === depth && claim.nodes.length === depth
    ? null
    : fail('bad-depth', `the branch for this path must have ${depth} levels`)
}

function leafOf(resolved: Result<PathTarget>, claim: FileClaim): Result<Uint8Array> {
  if (!resolved.ok) return resolved
  const value = decodeHex(resolved.value.type, claim.value)
  return value.ok ? ok(resolved.value.type.hashTreeRoot(value.value)) : value
}

function hashFailure(computed: Result<Uint8Array>, stated: string, what: string): ReturnType<typeof fail> | null {
  if (!computed.ok) return computed
  return equalBytes(computed.value, bytesOf(stated))
    ? null
    : fail('hash-mismatch', `the hash of ${what} does not match the stated hash`)
}

function quorumFailure(
  certificate: StateHeader['certificate'],
  set: ValidatorSet | null,
  anchor: string | null
): ReturnType<typeof fail> | null {
  if (set === null) return fail('unknown-set', 'the state does not list a validator set for the certified height')
  const weight = certificateWeight(certificate, set)
  if (weight === null) return fail('certificate-stranger', 'a signer is not in the validator set for that height')
  return isQuorum(weight, set.total)
    ? checkAnchorVote(certificate, set, anchor)
    : fail('certificate-weight', `weight ${weight} of ${set.total} is not a quorum`)
}

function quorumText(certificate: StateHeader['certificate'], set: ValidatorSet | null): string {
  return set === null
    ? ''
    : `weight ${certificateWeight(certificate, set) ?? 0} of ${set.total}, ${quorumWeight(set.total)} needed`
}

/**
 * Checks a proof file and reports the result of every step.
 * @param verifier verifies signatures synchronously. If the host can only verify asynchronously,
 *   prefetch the results of `signatureChecks` first.
 */
export function checkProof(file: ProofFile, verifier: SyncVerifier): ProofReport {
  return new ProofChecker(file, verifier).run()
}

/** Returns a signature check for every vote in the file, and for the sender of its transaction. */
export function signatureChecks(file: ProofFile): SignatureCheck[] {
  const votes = file.chain.flatMap((entry, i) => {
    const { certified } = parseHeader(entry, i)
    return certified === null ? [] : certificateChecks(bytesOf(file.network), certificateIn(entry, certified))
  })
  const sender = senderCheckIn(file)
  return sender === null ? votes : [sender, ...votes]
}
