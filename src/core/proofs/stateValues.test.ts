import { describe, expect, it } from 'vitest'
import { fromUtf8, toHex } from '../encoding/bytes.ts'
import { lightNetwork, makeStateHeader } from '../light/stateHeader.ts'
import { VOTE_FINALISE } from '../schema.ts'
import { certificateFor } from '../testing/network.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import { MAX_REQUESTED_VALUES } from './proofSchema.ts'
import { openValues, proveValues } from './stateValues.ts'
import { parseSubject } from './subject.ts'

describe('several values of one state', () => {
  const { room } = socialHistory()
  // The last block of an epoch has no state header of its own.
  room.mine()
  const { network, tip, state } = room
  const certificate = certificateFor(network, room.signers.slice(0, 6), tip, VOTE_FINALISE)
  const header = makeStateHeader(tip.header, state, certificate)
  const meme = state.view.memes.records.getReadonly(0).toValue()
  const texts = ['state/memes/count', `meme/${toHex(meme.id)}`, `agent/${toHex(room.key(2))}`]
  const subjects = texts.map(parseSubject).flatMap(subject => (subject.ok ? [subject.value] : []))
  const prove = (asked: readonly unknown[]) => proveValues(network.networkId, header, state, asked)

  it('are opened in the order of the request, and in no other', () => {
    const { claims } = prove(texts)
    expect(openValues(lightNetwork(network.genesis), subjects, header, claims)).toMatchObject({
      value: { value: [state.view.memes.count, meme, state.agent(room.key(2))] }
    })
    for (const other of [claims.toReversed(), claims.slice(1), [...claims, ...claims]])
      expect(openValues(lightNetwork(network.genesis), subjects, header, other)).toMatchObject({
        code: 'other-subject'
      })
  })

  it.each([
    ['bad-subject', [null]],
    ['bad-subject', ['head']],
    ['not-there', ['state/memes/records/8000']],
    ['unknown-meme', [`meme/${'ab'.repeat(32)}`]],
    ['too-large', Array.from({ length: MAX_REQUESTED_VALUES - texts.length }, () => 'state/blocks')]
  ])('are all refused as %s if one cannot be proved', (code, more) => {
    const reply = prove([...texts, ...more])
    expect({ ...reply, code: fromUtf8(reply.code) }).toEqual({ headers: [], claims: [], code })
  })
})
