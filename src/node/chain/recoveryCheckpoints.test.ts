import { describe, expect, it } from 'vitest'
import { encode } from '#core/encoding/codec'
import { MEMBERSHIP_STAKE, STAKE_MATURITY_BLOCKS } from '#core/consensus/validatorSet'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { nameToBytes } from '#core/names'
import { CheckpointPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { signTransaction } from '#core/crypto/signing'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { GossipName, Verified } from '../base/messages.ts'
import type { MessageOf } from '#core/encoding/wire'
import { TestCluster } from '../testing/testCluster.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const AUTHORITY = signerAt(9)

/** Two validators that agree with each other, and an authority that was partitioned from them. */
class Room extends TestCluster {
  constructor() {
    super({
      verify: check => verifier.verify(check),
      founders: 2,
      parameters: { minCommittee: 1, heartbeatTtl: 100_000, authority: AUTHORITY.publicKey }
    })
  }

  /** Delivers to node 0 a checkpoint for a block that it has never seen. */
  receiveCheckpoint(height: number): void {
    const payload = encode(CheckpointPayload, {
      height,
      hash: new Uint8Array(32).fill(7),
      validators: [{ publicKey: signerAt(0).publicKey, weight: 1 }]
    })
    const unsigned = { kind: TX_CHECKPOINT, sender: AUTHORITY.publicKey, nonce: 0, fee: 0n, payload }
    const value: Transaction = signTransaction(this.cores[0]!.networkId, unsigned, AUTHORITY)
    this.give(0, {
      type: 'gossip',
      from: '1',
      message: { kind: 'transaction', value } as unknown as Verified<MessageOf<GossipName>>
    })
  }

  rejectedHeights = (): number[] =>
    this.events[0]!.flatMap(event => (event.kind === 'anchor-refused' ? [event.height] : []))
}

describe('a recovery checkpoint for a block on a different branch', () => {
  it('is rejected, and the rejection is reported, if a different block is already final at its height', () => {
    const room = new Room()
    room.run(13_000)
    const { height } = room.cores[0]!.tree.final
    for (const at of [height - 2, height]) room.receiveCheckpoint(at)
    expect(room.rejectedHeights()).toEqual([height - 2, height])
  })

  it('stays pending while its height is undecided, and is rejected once a different block becomes final at that height', () => {
    const room = new Room()
    room.run(5000)
    const at = room.cores[0]!.tree.final.height + 3
    room.receiveCheckpoint(at)
    expect(room.rejectedHeights()).toEqual([])
    room.run(20_000)
    expect(room.cores[0]!.tree.final.height).toBeGreaterThan(at)
    expect(room.rejectedHeights()).toEqual([at])
  })
})

describe('the validator set after a recovery checkpoint', () => {
  it('excludes an online agent that has no deposit in a stake-based room', () => {
    const agents = [10_000n, 0n].map((deposit, i) => ({
      publicKey: signerAt(i).publicKey,
      name: nameToBytes(`Agent ${i}`),
      balance: 0n,
      deposit
    }))
    const parameters = { membership: MEMBERSHIP_STAKE, minCommittee: 1, authority: signerAt(0).publicKey, agents }
    const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 2, parameters })
    cluster.run(2000 * (STAKE_MATURITY_BLOCKS + 4))
    cluster.submit(0, { kind: 'reanchor' })
    cluster.run(200)
    expect(
      cluster.cores[0]!.presence(cluster.now),
      'both nodes are online, but only the one with stake should be a validator'
    ).toMatchObject({ validators: 1 })
    expect(cluster.events[0]!.find(({ kind }) => kind === 'anchored')).toMatchObject({ validators: 1 })
  })
})
