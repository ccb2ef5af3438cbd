import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { fromHex, toHex } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { State, Transaction } from '../schema.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import { STATE_VERSION } from './version.ts'

/**
 * After a deliberate protocol change, regenerate this file with `UPDATE_VECTORS=1 npx vitest run
 * src/core/state/vectors.test.ts`.
 */
const FILE = new URL('../../../vectors/state.json', import.meta.url)

interface Vectors {
  networkId: string
  blocks: {
    height: number
    transactions: string[]
    stateRoot: string
    subtrees: [agents: string, blocks: string, social: string, memes: string]
  }[]
  /** The encoded state after the last block, in hex. */
  state: string
}

function buildVectors(): Vectors {
  const { room, steps } = socialHistory({ schemaVersion: STATE_VERSION })
  return {
    networkId: toHex(room.network.networkId),
    blocks: steps.map(({ block }) => {
      const { agents, blocks, social, memes } = block.state!.view
      return {
        height: block.height,
        transactions: block.transactions!.map(transaction => toHex(encode(Transaction, transaction))),
        stateRoot: toHex(block.header.stateRoot),
        subtrees: [
          toHex(agents.hashTreeRoot()),
          toHex(blocks.hashTreeRoot()),
          toHex(social.hashTreeRoot()),
          toHex(memes.hashTreeRoot())
        ]
      }
    }),
    state: toHex(room.state.encode())
  }
}

const fresh = `${JSON.stringify(buildVectors(), null, 1)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, fresh)
const stored = readFileSync(FILE, 'utf8')
const vectors = JSON.parse(stored) as Vectors
const hashPair = (left: string, right: string) =>
  createHash('sha256')
    .update(Buffer.from(left + right, 'hex'))
    .digest('hex')

describe('state golden vectors', () => {
  it('reproduces the stored vectors byte for byte', () => {
    expect(fresh).toBe(stored)
  })

  it('confirms with an independent SHA-256 that the state root is the Merkle root of the agents, blocks, social and memes subtrees', () => {
    for (const { stateRoot, subtrees } of vectors.blocks)
      expect(hashPair(hashPair(subtrees[0], subtrees[1]), hashPair(subtrees[2], subtrees[3]))).toBe(stateRoot)
  })

  it('changes the agents and blocks subtrees in every block, but the social and memes subtrees only in blocks that affect them', () => {
    const changed = vectors.blocks
      .slice(1)
      .map(({ subtrees }, i) => subtrees.map((root, at) => root !== vectors.blocks[i]!.subtrees[at]))
    for (const [agents, blocks] of changed) expect([agents, blocks]).toEqual([true, true])
    // Block 2 contains a meme, an alliance and a `support` transaction.
    expect(changed[0]).toEqual([true, true, true, true])
    // Block 5 contains votes on a dispute and a poll. Neither changes the memes subtree.
    expect(changed[3]).toEqual([true, true, true, false])
  })

  it('computes the same state root from the serialised state as from the incrementally updated tree', () => {
    const value = State.deserialize(fromHex(vectors.state)!)
    expect(toHex(State.hashTreeRoot(value))).toBe(vectors.blocks.at(-1)!.stateRoot)
  })
})
