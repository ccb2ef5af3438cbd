import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat, toHex, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { Opinion, POINTS_OFFSET, VERDICT_APPROVE, VERDICT_REJECT } from '../schema.ts'
import { opinionBytes } from '../crypto/signing.ts'
import { signerAt } from '../testing/network.ts'
import { MESSAGES } from '../encoding/wire.ts'
import { evaluateBlock, NEUTRAL_FACTS } from './blockEvaluation.ts'
import { checkOpinion, createOpinion, decodeOpinion } from './opinion.ts'
import { PERSONALITIES } from './personalities.ts'

const signer = signerAt(1)
const networkId = new Uint8Array(32).fill(9)
const block = { height: 7, hash: new Uint8Array(32).fill(3) }
const evaluationOf = (seed: number, facts = {}) =>
  evaluateBlock(
    PERSONALITIES[seed % 9]!,
    { ...NEUTRAL_FACTS, ...facts },
    { judge: signer.publicKey, block: new Uint8Array(32).fill(seed) }
  )

describe('opinion messages', () => {
  it('preserves the score, verdict and reasons through encoding, but does not transmit the vote delay', async () => {
    await fc.assert(
      fc.property(fc.nat(255), fc.integer({ min: 0, max: 1000 }), (seed, technical) => {
        const { tasteSlots: _delay, ...expected } = evaluationOf(seed, { technical })
        const opinion = createOpinion(networkId, block, evaluationOf(seed, { technical }), signer)
        expect(decodeOpinion(opinion)).toEqual(expected)
        expect(checkOpinion(opinion)).toBeNull()
        expect(encode(Opinion, opinion).length).toBeLessThan(MESSAGES.opinion.maxBytes)
      }),
      { numRuns: 30 }
    )
  })

  it('signs the domain tag, the network id and every field of an opinion', () => {
    const opinion = createOpinion(networkId, block, evaluationOf(4), signer)
    const unsigned = encode(Opinion, { ...opinion, signature: new Uint8Array(64) })
    expect(toHex(opinionBytes(networkId, opinion))).toBe(
      toHex(concat(utf8('quorumble/opinion/1'), networkId, unsigned))
    )
    const verifies = (changed: Partial<Opinion>, network = networkId) =>
      verifyZip215({
        publicKey: signer.publicKey,
        message: opinionBytes(network, { ...opinion, ...changed }),
        signature: opinion.signature
      })
    expect(verifies({})).toBe(true)
    expect(verifies({ height: 8 })).toBe(false)
    expect(verifies({ hash: new Uint8Array(32) })).toBe(false)
    expect(verifies({ score: opinion.score + 1 })).toBe(false)
    expect(verifies({ verdict: 3 - opinion.verdict })).toBe(false)
    expect(verifies({ agent: signerAt(2).publicKey })).toBe(false)
    expect(verifies({ reasons: opinion.reasons.slice(1) })).toBe(false)
    expect(verifies({}, new Uint8Array(32))).toBe(false)
  })

  it('rejects a verdict that contradicts the score, an unknown verdict and a duplicate reason', () => {
    const opinion = createOpinion(networkId, block, evaluationOf(0), signer)
    const bad: Partial<Opinion>[] = [
      { verdict: VERDICT_REJECT, score: POINTS_OFFSET },
      { verdict: VERDICT_APPROVE, score: POINTS_OFFSET - 1 },
      { verdict: 0 },
      { verdict: 3 },
      { reasons: [opinion.reasons[0]!, opinion.reasons[0]!] }
    ]
    for (const change of bad) expect(checkOpinion({ ...opinion, ...change })).toMatchObject({ code: 'bad-opinion' })
    expect(checkOpinion({ ...opinion, verdict: VERDICT_REJECT, score: POINTS_OFFSET - 1 })).toBeNull()
    expect(
      checkOpinion({ ...opinion, reasons: [{ code: 250, points: POINTS_OFFSET }] }),
      'an unknown reason code from a newer version is accepted'
    ).toBeNull()
  })
})
