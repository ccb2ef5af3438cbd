/**
 * The message that a server pushes to light nodes for each final block. It is a state header without
 * the validator sets that the previous message implied, together with hints of what has changed.
 * The hints prove nothing: a false one costs a request, or delays one until a periodic refresh.
 */
import { taggedHash } from '../crypto/hash.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { MAX_BLOCK_TRANSACTIONS, MAX_LOOKAHEAD_EPOCHS, MAX_RANGE_BLOCKS } from '../limits.ts'
import { memo } from '../memo.ts'
import { Claim } from '../proofs/proofSchema.ts'
import { ChainConfig, Header, ValidatorList } from '../schema.ts'
import type { ValidatorEntry, ValidatorSets } from '../schema.ts'
import { listKey, packSets, StateHeader, unpackSets } from './schema.ts'

/** The bytes of a key or a hash in a hint. With four, false matches are rare among a million agents. */
const HINT_BYTES = 4
/** The most agents in a hint: the senders and recipients of a full block. */
const MAX_HINTED_AGENTS = 2 * MAX_BLOCK_TRANSACTIONS
/** The most skipped headers in an update, which covers the blocks that one recovery finalises. */
export const MAX_UPDATE_ANCESTORS = MAX_RANGE_BLOCKS
/** The most records of new validators in an update. After a larger change, a node asks for those that it shows. */
export const MAX_UPDATE_RECORDS = 2

const Height = new UintNumberType(4)
const { descendants, certificate, branch, anchor } = StateHeader.fields

export const HeaderUpdate = new ContainerType({
  /** The headers between the previous update's certified block and `header`. */
  ancestors: new ListCompositeType(Header, MAX_UPDATE_ANCESTORS),
  header: Header,
  descendants,
  certificate,
  branch,
  anchor,
  /** The first epoch for which the state names a set, and the number of sets. */
  epoch: Height,
  setCount: new UintNumberType(1),
  /** Any other set is the one that the previous update named for its epoch, or else that of the epoch before. */
  newSets: new ListCompositeType(
    new ContainerType({ epoch: Height, validators: ValidatorList }),
    MAX_LOOKAHEAD_EPOCHS + 1
  ),
  /** The proved records of validators that have just been elected. */
  records: new ListCompositeType(Claim, MAX_UPDATE_RECORDS),
  /** `touched` and `hasSocial` describe the blocks above this height, up to `header`. */
  since: Height,
  /**
   * The start of the public key of each agent that a transaction names, and of the id of each channel
   * with a message in a block that this update makes final.
   */
  touched: new ByteListType(HINT_BYTES * MAX_HINTED_AGENTS),
  hasSocial: new UintNumberType(1),
  /** `configTag` of the state's configuration. */
  config: new ByteVectorType(HINT_BYTES)
})
export type HeaderUpdate = ValueOf<typeof HeaderUpdate>

type SetChanges = Pick<HeaderUpdate, 'epoch' | 'setCount' | 'newSets'>
type List = ValidatorEntry[]

export const configTag = memo((config: ChainConfig) =>
  taggedHash('config-tag', encode(ChainConfig, config)).slice(0, HINT_BYTES)
)

export function hintOf(publicKeys: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(publicKeys.slice(0, MAX_HINTED_AGENTS).flatMap(key => [...key.subarray(0, HINT_BYTES)]))
}

export function isHinted(touched: Uint8Array, publicKey: Uint8Array): boolean {
  const wanted = publicKey.subarray(0, HINT_BYTES)
  for (let at = 0; at < touched.length; at += HINT_BYTES)
    if (touched[at] === wanted[0] && equalBytes(touched.subarray(at, at + HINT_BYTES), wanted)) return true
  return false
}

const setsOf = (header: StateHeader | null): ValidatorSets | null => header && unpackSets(header.validators)

const impliedSet = (known: ValidatorSets | null, epoch: number, before: List | undefined): List | undefined =>
  known?.sets[epoch - known.epoch] ?? before ?? known?.sets.at(-1)

/** Describes the sets of `next` to a node that holds `previous`. */
export function setChanges(previous: StateHeader | null, next: StateHeader): SetChanges {
  const known = setsOf(previous)
  const { epoch, sets } = setsOf(next)!
  const newSets = sets.flatMap((validators, i) => {
    const implied = impliedSet(known, epoch + i, sets[i - 1])
    return implied !== undefined && listKey(implied) === listKey(validators) ? [] : [{ epoch: epoch + i, validators }]
  })
  return { epoch, setCount: sets.length, newSets }
}

/**
 * Restores the state header in an update. If the node has missed a change of the sets, the result
 * fails `inspectStateHeader`, because its Merkle branch does not match.
 * @param previous the newest header that the node holds
 * @returns null if a set is missing
 */
export function headerOfUpdate(previous: StateHeader | null, update: HeaderUpdate): StateHeader | null {
  const known = setsOf(previous)
  const sets: List[] = []
  for (let i = 0; i < Math.min(update.setCount, MAX_LOOKAHEAD_EPOCHS + 1); i++) {
    const epoch = update.epoch + i
    const set = update.newSets.find(each => each.epoch === epoch)?.validators ?? impliedSet(known, epoch, sets.at(-1))
    if (set === undefined) return null
    sets.push(set)
  }
  return {
    header: update.header,
    descendants: update.descendants,
    certificate: update.certificate,
    validators: packSets({ epoch: update.epoch, sets }),
    branch: update.branch,
    anchor: update.anchor
  }
}
