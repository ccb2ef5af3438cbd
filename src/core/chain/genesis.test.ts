import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { MEMBERSHIP_INVITED } from '../consensus/validatorSet.ts'
import { checkGenesis, createGenesis, decodeGenesis, genesisState, minLeakHeights } from './genesis.ts'
import { MAX_LEAK_HEIGHTS, MAX_GENESIS_AGENTS } from '../limits.ts'
import { Genesis } from '../schema.ts'
import { networkIdOf } from '../crypto/signing.ts'
import { StateIndex } from '../state/worldState.ts'
import { RULES_VERSION } from '../state/version.ts'
import { createNetwork, signerAt, TEST_TIME } from '../testing/network.ts'

// A committee would be a second reason to refuse every genesis with a leak.
const { genesis } = createNetwork(4, { committeeSize: 0 })
const config = (change: Partial<Genesis['config']>) => ({ config: { ...genesis.config, ...change } })
const codeOf = (change: Partial<Genesis>) => {
  const checked = checkGenesis({ ...genesis, ...change })
  return checked.ok ? 'ok' : checked.code
}

describe('genesis validation', () => {
  it.each<[string, Partial<Genesis>]>([
    ['a rules version older than the state schema', { schemaVersion: 2 }],
    ['a rules version newer than this release', { schemaVersion: RULES_VERSION + 1 }],
    ['an unknown family', config({ family: 99 })],
    ['an unknown mode', config({ mode: 99 })],
    ['invalid family parameters', config({ parameters: Uint8Array.of(1, 2, 3) })],
    ['a block interval that is too short', config({ blockIntervalMs: 99 })],
    ['a block interval that is too long', config({ blockIntervalMs: 86_400_001 })],
    ['a slot that is too short', config({ slotMs: 19 })],
    ['a slot that is too long', config({ slotMs: 600_001 })],
    ['an epoch length of zero', { epochLength: 0 }],
    ['an epoch that is too long', { epochLength: 10_001, heartbeatTtl: 20_000 }],
    ['a heartbeat lifetime shorter than an epoch', { epochLength: 8, heartbeatTtl: 7 }],
    ['a look-ahead of zero', { lookahead: 0 }],
    ['a look-ahead that is too long', { lookahead: 9 }],
    [
      'a leak that starts before silent validators have left the set',
      { leakAfter: minLeakHeights(genesis) - 1, minCommittee: 1 }
    ],
    ['a leak too long to fit in one catch-up reply', { leakAfter: MAX_LEAK_HEIGHTS + 1, minCommittee: 1 }],
    ['a leak and a minimum committee size above 1', { leakAfter: 40, minCommittee: 4 }],
    ['both a leak and an authority', { leakAfter: 40, minCommittee: 1, authority: genesis.agents[0]!.publicKey }],
    ['an authority key of small order', { authority: new Uint8Array(32).fill(1, 0, 1) }],
    [
      'a plot without an owner',
      {
        plots: [
          {
            owner: new Uint8Array(32),
            seed: new Uint8Array(32),
            leaves: 2,
            leafFunction: 1,
            root: new Uint8Array(32),
            registeredAt: 0
          }
        ]
      }
    ],
    ['a membership type of zero', { membership: 0 }],
    ['an unknown membership type', { membership: 5 }],
    ['no agents', { agents: [] }],
    ['a duplicate agent', { agents: [genesis.agents[0]!, genesis.agents[0]!] }],
    ['an agent key of small order', { agents: [{ ...genesis.agents[0]!, publicKey: new Uint8Array(32) }] }]
  ])('rejects a genesis with %s', (_, change) => {
    expect(codeOf(change)).toBe('bad-genesis')
  })

  it('accepts parameters at their minimum and maximum values', () => {
    expect(codeOf({})).toBe('ok')
    for (const leakAfter of [minLeakHeights(genesis), MAX_LEAK_HEIGHTS])
      expect(codeOf({ leakAfter, minCommittee: 1 }), 'R12').toBe('ok')
    expect(
      codeOf({
        ...config({ blockIntervalMs: 100, slotMs: 20 }),
        epochLength: 1,
        heartbeatTtl: 1,
        membership: MEMBERSHIP_INVITED,
        minCommittee: 1
      })
    ).toBe('ok')
    expect(
      codeOf({ ...config({ blockIntervalMs: 86_400_000, slotMs: 600_000 }), epochLength: 10_000, heartbeatTtl: 10_000 })
    ).toBe('ok')
  })

  it('round-trips a genesis through its encoding, and accepts a genesis with the maximum number of initial members', () => {
    const decoded = decodeGenesis(encode(Genesis, genesis))
    expect(decoded).toEqual({ ok: true, value: genesis })
    const founders = Array.from({ length: MAX_GENESIS_AGENTS }, (_, i) => ({
      publicKey: signerAt(i).publicKey,
      name: `A ${i}`
    }))
    const large = createGenesis({ name: 'Large', time: TEST_TIME, salt: new Uint8Array(32), founders })
    expect(decodeGenesis(encode(Genesis, large)).ok).toBe(true)
  })

  it('returns a genesis or a typed failure for random or bit-flipped bytes, and never throws', async () => {
    const bytes = encode(Genesis, genesis)
    const codes = /^(too-large|malformed|not-canonical|bad-genesis|newer-rules)$/
    await fc.assert(
      fc.property(fc.nat({ max: bytes.length * 8 - 1 }), fc.uint8Array({ maxLength: 400 }), (bit, noise) => {
        const flipped = bytes.slice()
        flipped[bit >> 3] = flipped[bit >> 3]! ^ (1 << (bit & 7))
        for (const input of [flipped, noise]) {
          const decoded = decodeGenesis(input)
          if (decoded.ok) expect(toHex(networkIdOf(decoded.value))).not.toBe(toHex(networkIdOf(genesis)))
          else expect(decoded.code).toMatch(codes)
        }
      }),
      { numRuns: 500 }
    )
    expect(decodeGenesis(new Uint8Array(32 * 1024 + 1))).toMatchObject({ code: 'too-large' })
  })
})

describe('genesis state', () => {
  it('gives the same state root for the same genesis, and a different network id when a parameter changes', () => {
    expect(toHex(genesisState(genesis, new StateIndex()).root)).toBe(
      toHex(genesisState(structuredClone(genesis), new StateIndex()).root)
    )
    const ids = [
      genesis,
      { ...genesis, salt: new Uint8Array(32) },
      { ...genesis, time: TEST_TIME + 1 },
      { ...genesis, ...config({ slotMs: 1000 }) },
      { ...genesis, ...config({ mode: 1 }) }
    ].map(each => toHex(networkIdOf(each)))
    expect(new Set(ids).size).toBe(ids.length)
  })

  it('makes only the first genesis member a validator if there are too few members for the minimum committee size', () => {
    expect(genesisState(genesis, new StateIndex()).currentSet.total).toBe(4)
    for (const founders of [1, 2, 3]) expect(createNetwork(founders).tree.final.state!.currentSet.total).toBe(1)
    expect(createNetwork(2, { minCommittee: 1 }).tree.final.state!.currentSet.total).toBe(2)
  })
})
