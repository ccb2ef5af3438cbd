import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { toHex, u32le } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { MEMBERSHIP_SPACE } from '../consensus/validatorSet.ts'
import { createSpaceNetwork } from '../families/spacetime/testing/spaceNetwork.ts'
import { plotPage } from '../plots/pages.ts'
import { SharesPayload, Transaction } from '../schema.ts'
import { makeBlock } from '../testing/network.ts'
import { sharesPayloadOf, sharesTransactionOf } from '../testing/shares.ts'
import { ledgerOf } from '../state/provedSpace.ts'
import { FIRST_VERSION } from '../state/version.ts'

/**
 * After a deliberate protocol change, regenerate this file with `UPDATE_VECTORS=1 npx vitest run
 * src/core/transactions/sharesVectors.test.ts`.
 */
const FILE = new URL('../../../vectors/shares.json', import.meta.url)
const HEIGHTS = 32

interface Vectors {
  networkId: string
  /**
   * `seed` is the random beacon value before the block. `ledger` is the ledger of proved disk space
   * after the block.
   */
  blocks: {
    height: number
    seed: string
    transactions: string[]
    stateRoot: string
    ledger: ReturnType<typeof ledgerOf>
  }[]
}

const network = createSpaceNetwork([256, 256, 512], {
  schemaVersion: FIRST_VERSION.shares,
  membership: MEMBERSHIP_SPACE,
  minCommittee: 1,
  heartbeatTtl: 1000
})

function buildVectors(): Vectors {
  let tip = network.tree.final
  const blocks = Array.from({ length: HEIGHTS }, () => {
    const state = tip.state!
    const submitted = network.signers
      .filter(signer => sharesPayloadOf(state, signer).shares.length > 0)
      .map(signer => sharesTransactionOf(network, state, signer))
    tip = makeBlock(network, tip, { transactions: submitted })
    const transactions = tip.transactions!.map(transaction => toHex(encode(Transaction, transaction)))
    return {
      height: tip.height,
      seed: toHex(state.chain.seed),
      transactions,
      stateRoot: toHex(tip.header.stateRoot),
      ledger: ledgerOf(tip.state!)
    }
  })
  return { networkId: toHex(network.networkId), blocks }
}

const fresh = `${JSON.stringify(buildVectors(), null, 1)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, fresh)
const stored = readFileSync(FILE, 'utf8')
const { blocks } = JSON.parse(stored) as Vectors

it('reproduces the stored golden vectors for proofs of disk space byte for byte', () => {
  expect(fresh).toBe(stored)
})

it('confirms with an independent SHA-256 and bigint arithmetic that each proof of disk space meets its difficulty target', () => {
  const sha = (...parts: Uint8Array[]) => createHash('sha256').update(Buffer.concat(parts)).digest()
  const tagged = (tag: string, ...parts: Uint8Array[]) => sha(Uint8Array.of(tag.length), Buffer.from(tag), ...parts)
  let checked = 0
  for (const [i, { height, seed, transactions }] of blocks.entries()) {
    const difficulty = BigInt(blocks[i - 1]?.ledger.difficulty ?? 256)
    for (const hex of transactions) {
      const { payload, sender } = Transaction.deserialize(Buffer.from(hex, 'hex'))
      const decoded = decode(SharesPayload, payload)
      expect(decoded.ok && decoded.value.height).toBe(height + 1)
      if (!decoded.ok) continue
      const challenge = tagged('challenge', Buffer.from(seed, 'hex'), u32le(height + 1), u32le(0))
      for (const { plot: position, page } of decoded.value.shares) {
        const plot = network.tree.final.state!.plots()[position]!
        expect(toHex(plot.owner)).toBe(toHex(sender))
        const column = tagged('plot-column', challenge, plot.root)[0]! % 8
        const score = BigInt(
          `0x${sha(challenge, plotPage(plot.owner, plot.seed, page).subarray(32 * column, 32 * column + 32)).toString('hex')}`
        )
        expect((score >> 208n) * difficulty < 2n ** 56n).toBe(true)
        checked++
      }
    }
  }
  expect(checked).toBeGreaterThan(500)
})
