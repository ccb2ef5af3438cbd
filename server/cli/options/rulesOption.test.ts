import '#platform/server/polyfills'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts.mjs'
import type { Status } from '#shared/views/status'
import { publicKeyOf } from '#core/crypto/ed25519'
import { isBacked } from '#core/families/midnight/rules'
import { RULES_VERSION, RULES_WITHOUT_BACKING, STATE_VERSION } from '#core/state/version'
import { firstGenesis } from '../../node/firstGenesis'
import { sameRulesOptions } from '../../node/newRoom'
import { openNode } from '../../node/openNode'
import { startServer } from '../../server'
import { fakeStatus } from '../../testing/fakeNode'
import { scratchFolder } from '../../testing/released'
import { readOptions } from './options'
import type { ServerOptions } from './options'
import { rulesNotice } from './rulesOption'

const optionsOf = (...args: string[]) => readOptions(args, {})!
const genesisOf = (options: ServerOptions) =>
  firstGenesis({ publicKey: publicKeyOf(new Uint8Array(32)), name: 'Server' }, options, {
    time: 1,
    salt: new Uint8Array(32)
  })

it('creates a room with any supported rules, by default the newest that it needs', () => {
  expect(genesisOf(optionsOf('--family', 'midnight', '--recovery', 'proven')).schemaVersion).toBe(RULES_WITHOUT_BACKING)
  expect(genesisOf(optionsOf('--family', 'midnight')).schemaVersion).toBe(11)
  for (let rules = STATE_VERSION; rules <= RULES_VERSION; rules++)
    expect(genesisOf(optionsOf('--rules', String(rules)))).toMatchObject({
      schemaVersion: rules,
      committeeSize: rules < 8 ? 0 : 32
    })
  expect(readOptions([], { QUORUMBLE_RULES: '7 ' })!.rules).toBe(7)
  expect(genesisOf(optionsOf('--rules', '3'))).toEqual(genesisOf(optionsOf('--no-carry-on')))
  expect(genesisOf(optionsOf('--rules', '3', '--no-carry-on')).schemaVersion).toBe(3)
})

it('gives a room backing unless the operator chooses a family or older rules', () => {
  const hasBacking = (...args) => isBacked(genesisOf(optionsOf(...args)).config)
  expect(genesisOf(optionsOf()).schemaVersion).toBe(11)
  expect(hasBacking()).toBe(true)
  expect(hasBacking('--block-interval', '1000', '--membership', 'stake')).toBe(true)
  expect(hasBacking('--rules', '10')).toBe(true)
  expect(hasBacking('--family', 'midnight')).toBe(false)
  expect(hasBacking('--rules', '9')).toBe(false)
  expect(hasBacking('--no-carry-on')).toBe(false)
})

it.each(['2', String(RULES_VERSION + 1), '0.5.0', '7.0', 'old'])('refuses --rules %s, and lists the releases', text =>
  expect(() => optionsOf('--rules', text)).toThrow(new RegExp(`from 3 to ${RULES_VERSION}\\..* 8 from 0\\.5\\.0 on`))
)

it.each([
  ['--rules 7 --committee 8', '--committee needs rules 8 or newer'],
  ['--rules 3 --recovery proven', '--recovery proven needs rules 4 or newer'],
  ['--rules 8 --no-carry-on', '--no-carry-on chooses rules 3']
])('refuses %s', (args, message) => expect(() => optionsOf(...args.split(' '))).toThrow(message))

it.each(['--rules 9', '--no-carry-on'])('refuses backing with %s', args =>
  expect(() => genesisOf(optionsOf('--family', 'midnight:backed', ...args.split(' ')))).toThrow(
    'backing needs a new room with rules 10'
  )
)

it('replaces a room that has a committee with one of the chosen rules', () => {
  expect(genesisOf(sameRulesOptions(optionsOf('--rules', '7'), fakeStatus))).toMatchObject({
    schemaVersion: 7,
    committeeSize: 0
  })
})

it('says which releases can join', () => {
  expect(rulesNotice(10)).toBe('The room uses rules 10, which releases from 0.9.0 on support.')
  expect(rulesNotice(9)).toBe('The room uses rules 9, which releases from 0.6.0 on support.')
  expect(rulesNotice(8)).toBe('The room uses rules 8, which releases from 0.5.0 on support.')
  expect(rulesNotice(7)).toMatch(/from 0\.2\.0 on.*no committee/)
  expect(rulesNotice(3)).toMatch(/from 0\.1\.0 on.*Give --rules 3 at every start/)
})

describe('a server with --rules', { tags: 'slow' }, () => {
  it.each([3, 5, 7])('keeps rules %i while it is the only validator, and in the next class', async rules => {
    const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
    onTestFinished(() => log.mockRestore())
    const options = optionsOf('--rules', String(rules), '--block-interval', '100', '--data', scratchFolder())
    const server = await startServer({ ...options, port: 0 }, openNode)
    onTestFinished(() => server.stop())
    const url = `http://127.0.0.1:${server.port}/api`
    const status = async () => (await (await fetch(`${url}/status`)).json()) as Status
    const poll = { timeout: scaledTimeout(20_000) }

    await expect.poll(async () => (await status()).finalHeight, poll).toBeGreaterThan(10)
    expect((await status()).room.rules).toBe(rules)
    expect(log).toHaveBeenCalledWith(rulesNotice(rules))

    await fetch(`${url}/class`, {
      method: 'POST',
      body: JSON.stringify({ teacher: server.secret, do: { kind: 'next' } })
    })
    await expect.poll(async () => (await status()).networkId ?? server.networkId, poll).not.toBe(server.networkId)
    expect((await status()).room.rules).toBe(rules)
  })
})
