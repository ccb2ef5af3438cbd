/** Builds a real Merkle proof over an example ledger, for the lesson on light clients. */
import type { MerkleCheck } from '#shared/api'
import { toHex, utf8 } from '#core/encoding/bytes'
import { merklePath, merkleTree, rootFromPath } from '#core/encoding/merkle'

/** The number of accounts in the example ledger. */
const ACCOUNTS = 1024
/** The position of the account that the proof is about. */
const PROVED_ACCOUNT = 357

const record = (account: number, balance: number): Uint8Array => utf8(`${account}:${balance}`)

export function checkMerkleProof({
  balance,
  claimedBalance
}: {
  balance: number
  claimedBalance: number
}): MerkleCheck {
  const tree = merkleTree(ACCOUNTS, account => record(account, account === PROVED_ACCOUNT ? balance : account))
  const path = merklePath(tree, PROVED_ACCOUNT)
  const hashAt = (level: number, amount: number): string =>
    toHex(rootFromPath(record(PROVED_ACCOUNT, amount), PROVED_ACCOUNT, path.slice(0, level)))
  const steps = [null, ...path].map((sibling, level) => ({
    accounts: 2 ** level,
    sibling: sibling === null ? null : toHex(sibling),
    computed: hashAt(level, claimedBalance),
    genuine: hashAt(level, balance)
  }))
  return { account: PROVED_ACCOUNT, claimedBalance, steps }
}
