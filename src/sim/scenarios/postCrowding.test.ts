/**
 * Tests that validators keep their seats while strangers pay to fill every block's quota of posts (R9, R21).
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { PostPayload } from '#core/channels/schema'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { signTransaction } from '#core/crypto/signing'
import { toHex, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import type { MessageOf } from '#core/encoding/wire'
import { MAX_BLOCK_POSTS, MAX_BLOCK_POSTS_PER_SENDER, MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import { nameToBytes } from '#core/names'
import type { Transaction } from '#core/schema'
import { TX_POST } from '#core/transactions/dispatcher'
import { signMarkedRegistration } from '#core/transactions/lightRegistration'
import type { Verified } from '#node/base/messages'
import { composeIntent } from '#node/transactions/payloads'
import { nodeFastSign } from '#platform/crypto/nodeFast'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

const VALIDATORS = 4
const VICTIM = 3
/** Longer than a heartbeat's lifetime and the look-ahead together. */
const CROWDED_BLOCKS = 22
const POSTS_PER_STRANGER = (CROWDED_BLOCKS + 3) * MAX_BLOCK_POSTS_PER_SENDER
const POST = { channel: utf8('wall'), text: utf8('') }

function crowdedRoom() {
  const room = defaultRoom(VALIDATORS)
  const { networkId } = room.core(0)
  const gossip = (value: Transaction): void => {
    const message = { kind: 'transaction', value } as Verified<MessageOf<'transaction'>>
    for (const node of range(0, VALIDATORS - 1)) room.sim.give(node, { type: 'gossip', from: 'stranger', message })
  }
  const strangers = range(1, MAX_BLOCK_POSTS / MAX_BLOCK_POSTS_PER_SENDER).map(number => ({
    signer: createInsecureSigner(new Uint8Array(32).fill(number), nodeFastSign),
    nextNonce: 1
  }))
  room.join(range(1, VALIDATORS - 1))
  room.pass(2)
  for (const { signer } of strangers) gossip(signMarkedRegistration(networkId, nameToBytes('Stranger')!, signer))
  room.pass(24)

  /**
   * Keeps one block's quota of posts pending, which leaves the block far from full. Their fees fall with
   * the nonce, so a proposer tries them in order.
   */
  function flood(): void {
    for (const stranger of strangers) {
      const { signer } = stranger
      const upTo = room.sim.checkers.nonceOf(signer.publicKey) + MAX_BLOCK_POSTS_PER_SENDER
      while (stranger.nextNonce < upTo) {
        const nonce = stranger.nextNonce++
        const fee = BigInt(Math.max(1, POSTS_PER_STRANGER - nonce))
        const post = { kind: TX_POST, sender: signer.publicKey, nonce, fee, payload: encode(PostPayload, POST) }
        gossip(signTransaction(networkId, post, signer))
      }
    }
  }
  return { ...room, flood }
}

it.each([
  ['one post', 1],
  ['so many posts that it cannot sign a heartbeat', MAX_MEMPOOL_PER_SENDER]
])('R9: a validator that has sent %s keeps its seat', (_, backlog) => {
  const { sim, core, height, pass, flood } = crowdedRoom()
  const { publicKey } = core(VICTIM)
  const isSeated = (): boolean => core(0).tree.final.state!.sets.every(({ weights }) => weights.has(toHex(publicKey)))
  expect(isSeated()).toBe(true)
  // Its own blocks would not help it in a larger room, where its turn is rare.
  core(VICTIM).production.earliestStart = () => Infinity
  while (core(VICTIM).mempool.of(publicKey).length > 0) pass(0.5)
  flood()
  for (let i = 0; i < backlog; i++) sim.submit(VICTIM, composeIntent(TX_POST, PostPayload, POST))
  const lastNonce = Math.max(
    ...core(VICTIM)
      .mempool.of(publicKey)
      .map(({ nonce }) => nonce)
  )

  for (const end = height(0) + CROWDED_BLOCKS; height(0) < end;) {
    flood()
    pass(0.5)
    expect(isSeated(), `at height ${height(0)}`).toBe(true)
  }
  const posts = core(0).tree.final.transactions!.filter(({ kind }) => kind === TX_POST)
  expect(posts).toHaveLength(MAX_BLOCK_POSTS)
  expect(sim.checkers.nonceOf(publicKey)).toBeGreaterThan(lastNonce)
})
