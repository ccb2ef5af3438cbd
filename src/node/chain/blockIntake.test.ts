/** Tests that a flood of headers from many keys pushes nothing out that a recovery needs (R14, R15). */
import { describe, expect, it } from 'vitest'
import { signTransaction } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { MAX_ORPHANS, MAX_PROPOSALS_PER_HEIGHT, MAX_REQUESTS } from '#core/limits'
import { CheckpointPayload } from '#core/schema'
import { createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { NodeCore } from '../full/nodeCore.ts'

const authority = signerAt(0)
const numbered = (number: number) => Uint8Array.of(1, number >> 8, number, ...new Uint8Array(29))

/** A node that is not the authority, with two peers that never answer. */
function floodedNode() {
  const network = createNetwork(4, { authority: authority.publicKey })
  const { genesis, networkId } = network
  const core = NodeCore.open({ genesis, signer: signerAt(60), name: null }, null, genesis.time).value
  const effects = []
  const give = input => effects.push(...core.handle(input, genesis.time + 60_000))
  const gossip = (kind, value) => give({ type: 'gossip', from: '1', message: { kind, value } })
  const announce = (header, body = []) =>
    gossip('announce', { header, signature: new Uint8Array(64), parentCertificate: [], body })
  const blockBy = (parent, isAuthority) =>
    [0, 1, 2, 3]
      .map(rank => makeBlock(network, parent, { rank }))
      .find(({ header }) => (toHex(header.proposer) === toHex(authority.publicKey)) === isAuthority)
  const first = blockBy(network.tree.final, false)
  let keys = 0
  give({ type: 'links', peers: ['1', '2'] })
  return {
    core,
    effects,
    give,
    announce,
    first,
    blockBy,
    /** Announces headers of the best rank, each from a key of its own. */
    flood(count, fieldsOf) {
      for (let i = 0; i < count; i++) announce({ ...first.header, rank: 0, proposer: numbered(keys++), ...fieldsOf(i) })
    },
    checkpoint({ height, hashBytes: hash }) {
      const payload = encode(CheckpointPayload, {
        height,
        hash,
        validators: [{ publicKey: authority.publicKey, weight: 1 }]
      })
      const unsigned = { kind: TX_CHECKPOINT, sender: authority.publicKey, nonce: 0, fee: 0n, payload }
      gossip('transaction', signTransaction(networkId, unsigned, authority))
    }
  }
}

describe('a height that is full of better-ranked headers', () => {
  /** The parent has no body yet, so the node can check nobody's rank. */
  function fullHeight() {
    const node = floodedNode()
    node.announce(node.first.header)
    const fill = () => node.flood(MAX_PROPOSALS_PER_HEIGHT, () => ({ height: 2, parent: node.first.hashBytes }))
    fill()
    return { ...node, fill }
  }

  it('refuses an ordinary block, but takes and keeps one that a checkpoint names', () => {
    const { core, announce, first, blockBy, checkpoint, fill } = fullHeight()
    const block = blockBy(first, false)
    announce(block.header, [[]])
    expect(core.tree.get(block.hash)).toBeUndefined()
    checkpoint(block)
    announce(block.header)
    fill()
    expect(core.tree.get(block.hash)).toBeDefined()
    announce(first.header, [[]])
    announce(block.header, [[]])
    expect(core.tree.final.hash).toBe(block.hash)
  })

  it('takes and keeps the authority’s block', () => {
    const { core, announce, first, blockBy, fill } = fullHeight()
    const block = blockBy(first, true)
    announce(block.header, [[]])
    fill()
    expect(core.tree.get(block.hash)).toBeDefined()
  })
})

describe('a flood of orphans', () => {
  const orphans = i => ({ height: 3, parent: numbered(i) })

  it('does not push out the branch of a checkpoint', () => {
    const { core, announce, first, blockBy, checkpoint, flood } = floodedNode()
    const block = blockBy(first, false)
    checkpoint(block)
    announce(block.header, [[]])
    flood(2 * MAX_ORPHANS, orphans)
    expect(core.orphanCount).toBe(MAX_ORPHANS)
    announce(first.header, [[]])
    expect(core.tree.final.hash).toBe(block.hash)
  })

  it('leaves requests free, and a checkpoint’s block is asked for before any of its parents', () => {
    const { core, effects, give, first, checkpoint, flood } = floodedNode()
    for (let i = 0; i < MAX_REQUESTS; i++) {
      flood(16, j => orphans(16 * i + j))
      give({ type: 'tick' })
    }
    expect(core.requestCount).toBeLessThan(MAX_REQUESTS)

    checkpoint(first)
    const { id, to } = effects.find(({ message }) => message?.kind === 'bodiesRequest')
    const next = core.handle({ type: 'reply', id, from: to, result: { ok: false, code: 'timeout' } }, core.now)
    const { hashes } = next.find(({ message }) => message?.kind === 'bodiesRequest').message.value
    expect(toHex(hashes[0])).toBe(first.hash)
  })
})
