/**
 * The wire formats that a light client reads instead of blocks. A *state header* proves a state
 * root with a finality certificate and includes the validator sets from that same state. Those sets
 * verify both this certificate and later headers.
 */
import { MAX_LOOKAHEAD_EPOCHS } from '../limits.ts'
import { cachedHex } from '../encoding/bytes.ts'
import { memo } from '../memo.ts'
import type { ValidatorEntry, ValidatorSets } from '../schema.ts'
import { Certificate, Header, Transaction, ValidatorList } from '../schema.ts'
import { ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'

/**
 * The maximum number of block headers between a state and the block whose certificate finalises it.
 * Usually there are none. The last block of an epoch needs one, because its state no longer lists
 * the validators that signed it. More are needed if several heights are finalised together.
 */
export const MAX_DESCENDANTS = 16
/**
 * An upper bound on the length of the Merkle branch from the validator sets to the state root. The
 * state schema determines the exact length.
 */
const MAX_SETS_BRANCH = 16

const Bytes32 = new ByteVectorType(32)
/**
 * The maximum number of validator sets in a state: the set of the next height, plus the sets
 * decided in advance.
 */
const MAX_SETS = MAX_LOOKAHEAD_EPOCHS + 1

/**
 * The validator sets of the coming epochs, without duplicates. `order[i]` is the index in `lists`
 * of the set for `epoch + i`. Most epochs repeat the previous set, so this saves light clients
 * bandwidth.
 */
export const PackedSets = new ContainerType({
  epoch: new UintNumberType(4),
  lists: new ListCompositeType(ValidatorList, MAX_SETS),
  order: new ListCompositeType(new ContainerType({ list: new UintNumberType(1) }), MAX_SETS)
})
export type PackedSets = ValueOf<typeof PackedSets>

/**
 * A proof that a state is final.
 * - `header`: the block that produced the state.
 * - `descendants`: the headers from its child up to the certified block, in ascending order.
 * - `certificate`: finalises the last descendant, or `header` if there are none.
 * - `branch`: the Merkle branch from the validator sets to `header.stateRoot`.
 * - `anchor`: the recovery checkpoint transaction, if the authority replaced the sets. Recordings hash
 *   the field's name, which has nothing to do with the room's anchor.
 */
export const StateHeader = new ContainerType({
  header: Header,
  descendants: new ListCompositeType(Header, MAX_DESCENDANTS),
  certificate: Certificate,
  validators: PackedSets,
  branch: new ListCompositeType(Bytes32, MAX_SETS_BRANCH),
  anchor: new ListCompositeType(Transaction, 1)
})
export type StateHeader = ValueOf<typeof StateHeader>

/**
 * A request for the peer's highest stored state header whose height is in the range (above,
 * height]. If that range has none, the peer returns its lowest header higher than `above`.
 */
export const StateHeaderRequest = new ContainerType({ above: new UintNumberType(4), height: new UintNumberType(4) })
export type StateHeaderRequest = ValueOf<typeof StateHeaderRequest>
/** The greatest possible height. A query for it asks for the peer's newest header. */
export const MAX_HEIGHT = 0xffff_ffff
/** The most headers in a reply. They cover two hours of a rotating committee. */
export const MAX_PATH_HEADERS = 64
/** A reply with fewer headers than this has not been cut short. So many always fit, even of the largest size. */
export const FULL_PATH_HEADERS = 8
/**
 * A peer's reply to `StateHeaderRequest`. `headers` is empty if the peer has no header above the
 * requested height `above`. From rules version 8, a query for `MAX_HEIGHT` is answered with the headers
 * that lead from `above` to the newest one, in ascending order. Any other reply holds one header.
 */
export const StateHeaderReply = new ContainerType({ headers: new ListCompositeType(StateHeader, MAX_PATH_HEADERS) })

/** Returns a text that is equal for equal lists of validators. */
export const listKey = memo((list: readonly ValidatorEntry[]) =>
  list.map(({ publicKey, weight }) => `${cachedHex(publicKey)}:${weight}`).join(';')
)

export function packSets({ epoch, sets }: ValidatorSets): PackedSets {
  const lists: PackedSets['lists'] = []
  const indices = new Map<string, number>()
  const order = sets.map(set => {
    const key = listKey(set)
    const index = indices.get(key) ?? lists.push(set) - 1
    indices.set(key, index)
    return { list: index }
  })
  return { epoch, lists, order }
}

/**
 * Expands the packed form into one validator set per epoch. Returns null if the packing is not
 * canonical, meaning that a list is unused or the lists are not in order of first use.
 */
export function unpackSets({ epoch, lists, order }: PackedSets): ValidatorSets | null {
  let used = 0
  for (const { list } of order) {
    if (list > used || list >= lists.length) return null
    if (list === used) used++
  }
  return used === lists.length ? { epoch, sets: order.map(({ list }) => lists[list]!) } : null
}
