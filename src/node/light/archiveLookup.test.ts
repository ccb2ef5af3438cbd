import { describe, expect, it } from 'vitest'
import { utf8 } from '#core/encoding/bytes'
import { ROLE_FULL, VOTE_FINALISE } from '#core/schema'
import { makeStateHeader } from '#core/light/stateHeader'
import { addBlock, certificateFor, createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import type { ReplyName, Verified } from '../base/messages.ts'
import { LightCore } from './lightCore.ts'
import type { LightEffect } from './messages.ts'

/**
 * The ids of eight peers. A light node cannot tell which of them keep all old blocks, because
 * archive nodes do not advertise themselves.
 */
const PEERS = Array.from({ length: 8 }, (_, i) => String(i))

/**
 * Looks up block 0 on a light node whose peers all answer proof requests with the error `code`.
 * @returns the number of peers asked and the lookup's results
 */
function requestOldBlock(code: string) {
  const network = createNetwork(4)
  const { genesis, networkId, signers, tree } = network
  const block = addBlock(tree, makeBlock(network, tree.final))
  tree.stateOf(block)
  const header = makeStateHeader(
    block.header,
    block.state!,
    certificateFor(network, signers.slice(1), block, VOTE_FINALISE)
  )
  const core = new LightCore({ genesis, signer: signerAt(60), name: null })
  const asked = new Set<string>()
  const results: string[] = []
  let now = genesis.time + 10_000
  const give = (input: Parameters<LightCore['handle']>[0]): void => {
    for (const effect of core.handle(input, now)) {
      if (effect.type === 'request') answer(effect)
      else if (effect.type === 'lookedUp') results.push(effect.result.ok ? 'found' : effect.result.code)
    }
  }
  const reply = <N extends ReplyName>(id: number, from: string, kind: N, value: MessageOf<N>['value']): void =>
    give({
      type: 'reply',
      id,
      from,
      result: { ok: true, value: { kind, value } as never as Verified<MessageOf<ReplyName>> }
    })
  function answer({ id, to, message: { kind, value } }: Extract<LightEffect, { type: 'request' }>): void {
    const hello = {
      protocolMajor: PROTOCOL_MAJOR,
      role: ROLE_FULL,
      networkId,
      publicKey: signerAt(70 + Number(to)).publicKey
    }
    if (kind === 'helloRequest')
      reply(id, to, 'helloReply', { ...hello, height: 1, finalHeight: 1, finalHash: block.hashBytes })
    else if (kind === 'stateHeaderRequest') reply(id, to, 'stateHeaderReply', { headers: [header] })
    else if (kind === 'proofRequest') {
      if (new TextDecoder().decode(value.subject) === 'block/0') asked.add(to)
      reply(id, to, 'proofReply', { proof: [], code: utf8(code) })
    }
  }
  give({ type: 'links', peers: PEERS })
  for (let i = 0; i < 4; i++) give({ type: 'tick' })
  give({ type: 'lookUp', id: 1, subject: 'block/0' })
  for (let i = 0; i < 40 && results.length === 0; i++) {
    now += 2000
    give({ type: 'tick' })
  }
  return { asked: asked.size, results }
}

describe("a light node's lookup of an old block", () => {
  it('asks every peer when peers report the block as pruned or unknown, because one peer may be an archive node', () => {
    expect(requestOldBlock('too-old')).toEqual({ asked: PEERS.length, results: ['too-old'] })
    expect(requestOldBlock('unknown-block')).toEqual({ asked: PEERS.length, results: ['unknown-block'] })
  })

  it('gives up after three peers if they fail for a reason other than a pruned or unknown block', () => {
    expect(requestOldBlock('not-there')).toEqual({ asked: 3, results: ['not-there'] })
  })
})
