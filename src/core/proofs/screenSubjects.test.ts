/**
 * Checks that every kind of value for which the UI offers a proof can be proved, using a state that
 * contains all of them.
 */
import { describe, expect, it } from 'vitest'
import { fromUtf8, toHex } from '../encoding/bytes.ts'
import { certificateFor } from '../testing/network.ts'
import { makeStateHeader } from '../light/stateHeader.ts'
import { VOTE_FINALISE } from '../schema.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import { prove, recentHashPath } from './prove.ts'
import { formatPath, parseSubject } from './subject.ts'

describe('proof subjects used by the UI', () => {
  const { room } = socialHistory()
  const { networkId } = room.network
  const { tip, state } = room
  const header = makeStateHeader(
    tip.header,
    state,
    certificateFor(room.network, room.signers.slice(0, 6), tip, VOTE_FINALISE)
  )
  const alliance = state.view.social.alliances.getReadonly(0).toValue().id
  const meme = state.view.memes.records.getReadonly(0).toValue().id

  it.each([
    `agent/${toHex(room.key(2))}`,
    `alliance/${toHex(alliance)}`,
    `meme/${toHex(meme)}`,
    'state/social/drama',
    'state/social/conflicts/0',
    'state/blocks/validators',
    `state/${formatPath(recentHashPath(2))}`,
    'head'
  ])('builds a valid proof of %s', text => {
    const subject = parseSubject(text)
    if (!subject.ok) throw new Error(subject.code)
    const proof = prove(networkId, header, state, subject.value, () => null)
    expect(proof.ok ? 'proved' : proof.code).toBe('proved')
    if (proof.ok && text.startsWith('state/'))
      expect(fromUtf8(proof.value.claim[0]!.path)).toBe(text.slice('state/'.length))
  })
})
