import { describe, expect, it } from 'vitest'
import { CHAOS_ROOM } from '#shared/social/bots'
import { toHex } from '#core/encoding/bytes'
import { decodeGenesis, genesisState } from '#core/chain/genesis'
import { encode } from '#core/encoding/codec'
import { isBacked } from '#core/families/midnight/rules'
import { Genesis, STRATEGY_MAJORITY, STRATEGY_PERSONALITY, STRATEGY_SOCIAL } from '#core/schema'
import { RULES_VERSION } from '#core/state/version'
import { StateIndex } from '#core/state/worldState'
import { signerAt } from '#core/testing/network'
import { firstConfig, firstGenesis } from './firstGenesis.ts'
import { MEMBERSHIP_NAMES } from '../serverOptions.ts'
import { readOptions } from '../cli/options/options.ts'
import { StartError } from '../startError.ts'

const keys = [signerAt(1).publicKey, signerAt(2).publicKey]
const defaults = readOptions([], {})
const unique = { time: 1_767_225_600_000, salt: new Uint8Array(32) }
const genesisWith = (...args: string[]) =>
  firstGenesis({ publicKey: keys[0]!, name: 'Server' }, readOptions(args, {}), unique)

describe('firstGenesis', () => {
  const authorities = [null, keys[0]!, keys[1]!]
  const cases = MEMBERSHIP_NAMES.flatMap(membership =>
    authorities.map(authority => ({ membership, authority, who: authority === null ? 'the server' : 'another key' }))
  )

  it.each(cases)(
    'makes the server the only validator when membership is $membership and the room’s authority is $who',
    ({ membership, authority }) => {
      for (const server of keys.filter(key => key !== authority)) {
        const genesis = firstGenesis(
          { publicKey: server, name: 'Server' },
          { ...defaults, membership, authority: authority && toHex(authority) },
          unique
        )
        expect(decodeGenesis(encode(Genesis, genesis)).ok).toBe(true)
        const { weights, total } = genesisState(genesis, new StateIndex()).currentSet
        expect([...weights.keys()]).toEqual([toHex(server)])
        expect(total).toBeGreaterThan(0)
        expect(toHex(genesis.authority)).toBe(toHex(authority ?? server))
        expect(genesis.anchored).toBe(authority === null ? 1 : 0)
      }
    }
  )

  it.each([
    [[], 1],
    [['--family', 'chaos'], 1],
    [['--recovery', 'anchored'], 1],
    [['--recovery', 'proven'], 0],
    [['--recovery', 'none'], 0],
    [['--leak', '40'], 0]
  ])('with the options %j has the current rules, and sets `anchored` to %i', (args, anchored) => {
    expect(genesisWith(...args)).toMatchObject({ schemaVersion: RULES_VERSION, anchored })
  })

  it('gives a room backing unless the operator chooses a family', () => {
    const hasBacking = (...args: string[]) => isBacked(genesisWith(...args).config)
    expect(hasBacking()).toBe(true)
    expect(hasBacking('--block-interval', '1000', '--membership', 'stake')).toBe(true)
    expect(hasBacking('--family', 'midnight')).toBe(false)
  })

  it('sets the genesis time to the preceding midnight in a room that produces one block per day', () => {
    const family = { name: 'midnight', mode: null, parameters: { daily: 1 } }
    const at = (time: number) => {
      const options = { ...defaults, family, blockIntervalMs: 86_400_000, membership: 'open' as const }
      return new Date(
        firstGenesis({ publicKey: keys[0]!, name: 'Server' }, options, { ...unique, time }).time
      ).toISOString()
    }
    expect(at(Date.UTC(2026, 4, 7, 15, 30))).toBe('2026-05-07T00:00:00.000Z')
    expect(at(Date.UTC(2026, 4, 8))).toBe('2026-05-08T00:00:00.000Z')
  })

  it('decides disputes as --conflicts says, and by majority without it', () => {
    const strategyOf = (args: string[], env = {}) =>
      firstGenesis({ publicKey: keys[0]!, name: 'Server' }, readOptions(args, env)!, unique).conflictStrategy
    expect(strategyOf([])).toBe(STRATEGY_MAJORITY)
    expect(strategyOf(['--conflicts', 'majority'])).toBe(STRATEGY_MAJORITY)
    expect(strategyOf(['--conflicts', 'personality'])).toBe(STRATEGY_PERSONALITY)
    expect(strategyOf([], { QUORUMBLE_CONFLICTS: 'influence' })).toBe(STRATEGY_SOCIAL)
    expect(() => strategyOf(['--conflicts', 'coin'])).toThrow(
      '"coin". Choose one of: majority, personality, influence.'
    )
  })

  it('rejects an authority key that cannot produce valid signatures', () => {
    const open = (): Genesis =>
      firstGenesis(
        { publicKey: keys[0]!, name: 'Server' },
        { ...defaults, membership: 'open', authority: '01'.padEnd(64, '0') },
        unique
      )
    expect(open).toThrow(StartError)
    expect(open).toThrow(/cannot be created with these options: the authority key/)
  })
})

it('gives a new chaos room the timing of the one in the browser, unless the operator sets an interval', () => {
  const family = { name: 'chaos', mode: null, parameters: {} }
  expect(firstConfig({ family, blockIntervalMs: null })).toMatchObject(CHAOS_ROOM)
  expect(firstConfig({ family, blockIntervalMs: 5000 })).toMatchObject({ ...CHAOS_ROOM, blockIntervalMs: 5000 })
})
