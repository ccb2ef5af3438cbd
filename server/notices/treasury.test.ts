import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Status } from '#shared/views/status'
import { FIXED_TREASURY } from '#core/chain/fixedTreasury'
import { genesisState } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { encode } from '#core/encoding/codec'
import { DEFAULT_REWARD_SCALE } from '#core/families/midnight/parameters'
import { rewardPool } from '#core/families/midnight/rewards'
import { createFamilyResolver, FAMILIES } from '#core/families/registry'
import { MAX_AGENTS } from '#core/limits'
import { Genesis } from '#core/schema'
import { StateIndex } from '#core/state/worldState'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { MEMBERSHIP_NAMES } from '../serverOptions.ts'
import { startNode } from '../library/library.ts'
import { firstGenesis } from '../room/firstGenesis.ts'
import { freshServerIdentity } from '../data/serverKey.ts'
import { fakeStatus } from '../testing/fakeNode.ts'
import { scratchFolder } from '../testing/released.ts'
import { EVENTUALLY, startWatchedServer } from '../testing/watchedServer.ts'
import { YEAR_MS } from './roughDuration.ts'
import { TreasuryReporter } from './treasuryReporter.ts'

const TEN_YEARS_MS = 10 * YEAR_MS
const founder = { publicKey: publicKeyOf(new Uint8Array(32)), name: 'Server' }
const salt = new Uint8Array(32)

describe('the treasury of a new room', () => {
  /** An upper bound on ten years of rewards with this many members, plus a grant for every possible agent. */
  function needs(genesis: Genesis, name: string, members: number): bigint {
    const state = genesisState(genesis, new StateIndex())
    const payouts = createFamilyResolver(genesis)(state).payouts(state, founder.publicKey, 0n, genesis.treasury)
    const paid = payouts.reduce((sum, { amount }) => sum + amount, 0n)
    const perBlock = name === 'midnight' ? rewardPool(members, DEFAULT_REWARD_SCALE) : paid
    const blocks = BigInt(Math.ceil(TEN_YEARS_MS / genesis.config.blockIntervalMs))
    return perBlock * blocks + BigInt(MAX_AGENTS) * genesis.registrationGrant
  }

  const rooms = FAMILIES.flatMap(({ name }) => MEMBERSHIP_NAMES.map(membership => [name, membership]))
  it.each(rooms)('lasts ten years under %s with membership %s', (name, membership) => {
    const create = (...args: string[]) =>
      firstGenesis(founder, readOptions(['--family', name, '--membership', membership, ...args], {})!, {
        time: 0,
        salt
      })
    const usual = create()
    expect(usual.treasury).toBeGreaterThan(needs(usual, name, MAX_AGENTS))
    const fastest = create('--block-interval', '100')
    expect(fastest.treasury).toBeGreaterThan(needs(fastest, name, 100))
    const supply = usual.agents.reduce((sum, { balance, deposit }) => sum + balance + deposit, usual.treasury)
    expect(Number.isSafeInteger(Number(supply))).toBe(true)
  })
})

describe('the reports on a treasury', () => {
  const authority = { publicKey: fakeStatus.publicKey, name: 'Lighthouse', mine: true }
  const families = [{ name: 'midnight', modes: [], parameters: { rewards: 1 } }]
  /** A room that pays 1,000 units every two seconds, which is 43.2 million a day. */
  const statusWith = (units: number, room: Partial<Status['room']> = {}): Status => ({
    ...fakeStatus,
    room: {
      ...fakeStatus.room,
      authority,
      families,
      payout: { ...fakeStatus.room.payout!, amount: '1000000', treasury: String(units * 1000) },
      ...room
    }
  })
  const firstReport = (status: Status): string => new TreasuryReporter(() => false).update(status).join('\n')

  it('come once for each worse outlook, and not while it lasts ten years', () => {
    const reporter = new TreasuryReporter(() => false)
    const headlines = [8e12, 1e11, 9e10, 1e10, 1e9, 1.5e9, 1e9, 4e7, 99, 98].map(
      units => /empty[^.,]*/.exec(reporter.update(statusWith(units))[0] ?? '')?.[0] ?? ''
    )
    const [years, months, days, hours] = ['6 years', '231 days', '23 days', '22 hours'].map(time => `empty in ${time}`)
    expect(headlines).toEqual(['', years, '', months, days, '', '', hours, 'empty', ''])
  })

  it('count the grants of a room that pays no rewards', () => {
    const payout = { ...fakeStatus.room.payout!, amount: '0', treasury: '5000000' }
    expect(firstReport(statusWith(0, { payout }))).toContain('can still pay to newcomers is 50.')
  })

  it('advise only what this server’s operator can do', () => {
    expect(firstReport(statusWith(1e9, { authority: { ...authority, mine: false } }))).toContain(
      "the room's authority, Lighthouse, can restart with: --family midnight,rewardScale=2000\n"
    )
    expect(firstReport(statusWith(1e9, { authority: null }))).toMatch(/no authority .* --new-network[^\n]*$/)
  })
})

describe('the operator of a room with a small treasury', { tags: 'slow', timeout: scaledTimeout(180_000) }, () => {
  const FAST = ['--block-interval', '200']
  const foundRoom = (data: string, treasury: bigint, ...args: string[]) =>
    startWatchedServer(data, [...FAST, ...args], async (store, options) => {
      const { secretKey, name } = await store.identity(freshServerIdentity)
      const genesis = firstGenesis({ publicKey: publicKeyOf(secretKey), name }, options, { time: Date.now(), salt })
      await store.init(encode(Genesis, { ...genesis, treasury }))
    })

  /** Joins with a new key, and waits until it is registered. */
  async function arrive(server: Awaited<ReturnType<typeof startWatchedServer>>) {
    const node = await startNode({ join: server.url, role: 'light' })
    onTestFinished(() => node.stop())
    const { publicKey } = node.status()
    const balance = (): Promise<string> =>
      vi.waitFor(async () => {
        const account = await server.node.account(publicKey)
        if (!account.ok) throw new Error(account.message)
        return account.value.balance
      }, EVENTUALLY)
    return { node, publicKey, balance, grant: await balance() }
  }

  it.each([
    { args: [], days: 65 },
    { args: ['--family', 'chaos', '--membership', 'stake'], days: 23 },
    { args: ['--family', 'midnight,rewards=0', '--membership', 'stake'], days: 23 }
  ])('makes it last ten years by following the advice, in a room with $args', async ({ args, days }) => {
    const data = scratchFolder()
    const before = await foundRoom(data, FIXED_TREASURY, ...args)
    const [, setting] = await before.prints(/restart the server with: --family (\S+)/)
    expect(before.output()).toContain(`will be empty in ${days} days`)
    expect(Math.round((await before.metric('treasury_remaining_seconds')) / 86_400)).toBe(days)
    await before.stop()

    const after = await startWatchedServer(data, ['--family', setting!])
    await vi.waitFor(
      async () => expect(await after.metric('treasury_remaining_seconds')).toBeGreaterThan(TEN_YEARS_MS / 1000),
      EVENTUALLY
    )
    expect(after.node.networkId).toBe(before.node.networkId)
    expect(after.node.status().room.payout!.amount).not.toBe('0')
    expect(after.output()).not.toContain('treasury')
  })

  it('gives newcomers their grant again by following the advice, after it has run out', async () => {
    const data = scratchFolder()
    const before = await foundRoom(data, 50_000_000n, '--family', 'midnight,rewardScale=4000000000')
    await before.prints(/treasury is empty/)
    const [, setting] = await before.prints(/refill it, restart the server with: --family (\S+)/)
    const [, to, amount, fee] = await before.prints(
      /submit\({ kind: 'transfer', to: '(.+)', amount: '(.+)', fee: '(.+)' }/
    )
    await before.stop()

    const after = await startWatchedServer(data, ['--family', setting!])
    await after.prints(/\n {2}A member can give/)
    const member = await arrive(after)
    expect(BigInt(member.grant)).toBeLessThan(100_000n)
    await after.controls!.submit({ kind: 'transfer', to: member.publicKey, amount: '20000000' })
    await vi.waitFor(async () => {
      expect(await member.node.submit({ kind: 'transfer', to: to!, amount: amount!, fee })).toMatchObject({ ok: true })
    }, EVENTUALLY)
    await vi.waitFor(async () => expect(await after.metric('treasury_remaining_grants')).toBe(100), EVENTUALLY)
    expect((await arrive(after)).grant).toBe('100000')
  })
})
