import { describe, expect, it } from 'vitest'
import { fromHex, toHex, utf8 } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { StateHeader } from '#core/light/schema'
import { genesisTrust, lightNetwork, makeStateHeader } from '#core/light/stateHeader'
import { verifyStateHeader } from '#core/testing/lightChain'
import { ROLE_FULL, VOTE_FINALISE } from '#core/schema'
import { addBlock, certificateFor, createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { ReplyName, Verified } from '../base/messages.ts'
import { formatForkFile } from './forkFile.ts'
import { LightCore } from './lightCore.ts'
import type { LightEffect } from './messages.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const network = createNetwork(4)
const { genesis, networkId, signers, tree } = network

/** Returns the state header of a block at height 1, signed by three of the four validators. */
function certifiedHeader(rank: number, firstSigner: number): StateHeader {
  const block = addBlock(tree, makeBlock(network, tree.final, { rank }))
  tree.stateOf(block)
  return makeStateHeader(
    block.header,
    block.state!,
    certificateFor(network, signers.slice(firstSigner, firstSigner + 3), block, VOTE_FINALISE)
  )
}

describe('two valid headers for different blocks at one height', () => {
  const [left, right] = [certifiedHeader(0, 0), certifiedHeader(1, 1)]
  const allEffects: LightEffect[] = []
  const core = new LightCore({ genesis, signer: signerAt(60), name: null })
  let now = genesis.time + 10_000
  const give = (input: Parameters<LightCore['handle']>[0]): void => {
    const effects = core.handle(input, now)
    allEffects.push(...effects)
    for (const effect of effects) if (effect.type === 'request') answer(effect)
  }
  const reply = <N extends ReplyName>(id: number, from: string, kind: N, value: MessageOf<N>['value']): void =>
    give({
      type: 'reply',
      id,
      from,
      result: { ok: true, value: { kind, value } as never as Verified<MessageOf<ReplyName>> }
    })
  /**
   * Answers requests on behalf of two peers. Each peer serves the header of one side of the fork,
   * and neither serves proofs of state values.
   */
  function answer({ id, to, message: { kind } }: Extract<LightEffect, { type: 'request' }>): void {
    const publicKey = signers[Number(to)]!.publicKey
    const hello = {
      protocolMajor: PROTOCOL_MAJOR,
      role: ROLE_FULL,
      networkId,
      publicKey,
      height: 1,
      finalHeight: 1,
      finalHash: new Uint8Array(32)
    }
    if (kind === 'helloRequest') reply(id, to, 'helloReply', hello)
    else if (kind === 'stateHeaderRequest') reply(id, to, 'stateHeaderReply', { headers: [to === '0' ? left : right] })
    else if (kind === 'proofRequest') reply(id, to, 'proofReply', { proof: [], code: utf8('too-large') })
  }

  it('are both accepted when each is verified on its own', () => {
    for (const header of [left, right])
      expect(verifyStateHeader(lightNetwork(genesis), genesisTrust(genesis), header, verifier).ok).toBe(true)
  })

  it('cause a light node to report a fork and keep both headers as evidence, even if different peers sent them', () => {
    give({ type: 'links', peers: ['0', '1'] })
    for (let i = 0; i < 40 && core.trust.fork === null; i++) {
      now += 2000
      give({ type: 'tick' })
    }
    expect(core.trust.fork).not.toBeNull()
    const event = allEffects.flatMap(effect =>
      effect.type === 'event' && effect.event.kind === 'fork' ? [effect.event] : []
    )
    expect(event).toHaveLength(1)
    const { known, other } = core.trust.fork!
    expect(new Set([known, other])).toEqual(new Set([left, right]))
    expect(toHex(event[0]!.known)).not.toBe(toHex(event[0]!.other))
    // No peer is penalised. The peers that served the headers are not necessarily the validators
    // that equivocated.
    expect(allEffects.some(effect => effect.type === 'penalise')).toBe(false)
    give({ type: 'lookUp', id: 1, subject: 'head' })
    expect(core.head.height).toBe(1)
  })

  it('are exported as an independently verifiable file that names the validators who signed both', () => {
    const file = JSON.parse(formatForkFile(genesis, core.trust.fork!)) as {
      known: { header: string }
      other: { header: string }
      liars: string[]
      height: number
    }
    for (const { header } of [file.known, file.other]) {
      const read = decode(StateHeader, fromHex(header)!)
      expect(read.ok && verifyStateHeader(lightNetwork(genesis), genesisTrust(genesis), read.value, verifier).ok).toBe(
        true
      )
    }
    expect(file.height).toBe(1)
    expect(new Set(file.liars)).toEqual(new Set(signers.slice(1, 3).map(({ publicKey }) => toHex(publicKey))))
  })
})
