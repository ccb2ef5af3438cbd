/**
 * Tests a real server whose node is mocked to report a pause. restore.test.ts and src/sim cover
 * real pauses.
 */
import { mkdirSync, readdirSync, rmdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts.mjs'
import { NEW_ROOM_AFTER_MS, shouldStartNewRoom } from '#node/recovery/newRoomPolicy'
import { MAX_AUTOMATIC_ROOMS } from './dataDirectory'
import { forceRestart } from './forcedRestart'
import { mayReplaceRoom } from './newRoom'
import { openNode } from './openNode'
import { readOptions } from '../cli/options/options'
import { PauseReporter } from '../cli/pauseReporter'
import { startServer } from '../server'
import { supervise } from './supervisor'
import { fakeStatus } from '../testing/fakeNode'
import { decodeGenesis } from '#core/chain/genesis'
import { STRATEGY_SOCIAL } from '#core/schema'
import { findRoom } from './roomDiscovery'
import { scratchFolder } from '../testing/released'

const POLL = { timeout: scaledTimeout(20_000), interval: 50 }
const paused = { since: 0, missing: [{ publicKey: 'aa', name: 'Ada' }], newcomers: 1 }
const own = {
  ...fakeStatus,
  room: { ...fakeStatus.room, authority: { publicKey: 'bb', name: 'Lighthouse', mine: true } }
}

let output = ''
beforeEach(() => {
  output = ''
  for (const level of ['log', 'error']) vi.spyOn(console, level).mockImplementation(text => (output += `${text}\n`))
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
})

async function serve(data, ...args) {
  const nodes = []
  const open = async (store, options) => {
    const opened = await openNode(store, options)
    nodes.push(opened.node)
    return opened
  }
  const server = await startServer(
    { ...readOptions(['--data', data, ...args], {}), port: 0 },
    open,
    join(data, 'no page')
  )
  let stopped
  const stop = () => (stopped ??= server.stop())
  onTestFinished(stop)
  const pause = () => {
    const status = nodes[0].status()
    vi.spyOn(nodes[0], 'status').mockReturnValue({ ...status, paused })
  }
  return { ...server, stop, pause, get: path => fetch(`http://127.0.0.1:${server.port}${path}`) }
}

describe('an unattended server', () => {
  it('replaces a room that has lost its quorum only after two minutes, and only if a newcomer is waiting', () => {
    expect(shouldStartNewRoom(paused, NEW_ROOM_AFTER_MS)).toBe(true)
    expect(shouldStartNewRoom(paused, NEW_ROOM_AFTER_MS - 1)).toBe(false)
    expect(shouldStartNewRoom({ ...paused, newcomers: 0 }, NEW_ROOM_AFTER_MS)).toBe(false)
    expect(shouldStartNewRoom(null, NEW_ROOM_AFTER_MS)).toBe(false)
  })

  it('never replaces another server’s room or an invitation-only room, and replaces no room when --no-auto-new-room is set', () => {
    const options = (...args) => readOptions(args, {})
    expect(mayReplaceRoom(own, options())).toBe(true)
    expect(mayReplaceRoom(own, options('--no-auto-new-room'))).toBe(false)
    expect(mayReplaceRoom(own, readOptions([], { QUORUMBLE_AUTO_NEW_ROOM: '0' }))).toBe(false)
    expect(mayReplaceRoom(own, options('--join', 'http://127.0.0.1:1'))).toBe(false)
    expect(mayReplaceRoom(fakeStatus, options())).toBe(false)
    expect(mayReplaceRoom({ ...own, room: { ...own.room, membership: 'invited' } }, options())).toBe(false)
  })

  it('waits for the class to end before replacing the room', () => {
    vi.useFakeTimers()
    const host = { isClassRunning: vi.fn(() => true), replaceRoom: vi.fn() }
    const end = supervise(
      { node: { status: () => ({ ...own, paused, at: NEW_ROOM_AFTER_MS }) } },
      readOptions([], {}),
      host
    )
    vi.advanceTimersByTime(5000)
    expect(host.replaceRoom).not.toHaveBeenCalled()
    host.isClassRunning.mockReturnValue(false)
    vi.advanceTimersToNextTimer()
    expect(host.replaceRoom).toHaveBeenCalledOnce()
    end()
  })

  it.each([
    ['midnight:vrf', 'stake'],
    ['vision,backups=3', 'open'],
    ['spacetime', 'space'],
    ['chaos', 'open']
  ])(
    'keeps the %s consensus family and %s membership when it replaces a room, even if it was restarted without those flags',
    { tags: 'slow' },
    async (family, membership) => {
      const data = scratchFolder()
      await (
        await serve(
          data,
          '--family',
          family,
          '--membership',
          membership,
          '--block-interval',
          '700',
          '--conflicts',
          'influence'
        )
      ).stop()
      const server = await serve(data)
      const status = async () => (await server.get('/api/status')).json()
      const rules = ({ family, mode, room }) => [
        family,
        mode,
        room.membership,
        room.blockIntervalMs,
        room.families,
        room.authority.mine
      ]
      const before = await status()
      server.pause()
      await expect.poll(async () => (await status()).networkId ?? before.networkId, POLL).not.toBe(before.networkId)
      expect(rules(await status())).toEqual(rules(before))
      const { genesis } = await findRoom(`http://127.0.0.1:${server.port}`)
      expect(decodeGenesis(genesis).value.conflictStrategy).toBe(STRATEGY_SOCIAL)
      await server.stop()

      const [, name] = /--reopen (node-until-\S+-auto)\./.exec(output)
      await expect(serve(data, '--reopen', '../elsewhere')).rejects.toThrow(`Give --reopen one of: ${name}.`)
      expect((await serve(data, '--reopen', name)).networkId).toBe(before.networkId)
      expect(readdirSync(data).filter(each => each.startsWith('node-until-'))).toHaveLength(1)
    }
  )

  it('stays paused and says so once, instead of deleting a room, when it has archived as many as it may', () => {
    vi.useFakeTimers()
    const data = scratchFolder()
    const automatic = Array.from({ length: MAX_AUTOMATIC_ROOMS }, (_, i) => `node-until-${100 + i}-auto`)
    for (const name of ['node-until-000', ...automatic]) mkdirSync(join(data, name))
    const host = { isClassRunning: () => false, replaceRoom: vi.fn() }
    const node = { status: () => ({ ...own, paused, at: NEW_ROOM_AFTER_MS }) }
    onTestFinished(supervise({ node }, readOptions(['--data', data], {}), host))
    vi.advanceTimersByTime(5000)
    expect(host.replaceRoom).not.toHaveBeenCalled()
    expect(readdirSync(data)).toEqual(['node-until-000', ...automatic])
    expect(output.match(/The room stays paused.*ends in -auto/g)).toHaveLength(1)
    expect(output).not.toContain('the server starts a new room')

    rmdirSync(join(data, automatic[0]))
    vi.advanceTimersToNextTimer()
    expect(host.replaceRoom).toHaveBeenCalledOnce()
  })
})

describe('operator messages', () => {
  it('report a room’s pause once and its resumption once, and suggest --re-anchor and --new-network', () => {
    const reporter = new PauseReporter(() => true)
    const status = { ...own, paused: { ...paused, missing: [{ name: 'Ada' }, { name: 'Zoë' }] } }
    expect(reporter.update(own)).toEqual([])
    expect(reporter.update(status).join('\n')).toMatch(
      /paused at final block 10\. Missing validators: Ada, Zoë\..*--re-anchor.*would be lost.*--new-network/s
    )
    expect(reporter.update(status)).toEqual([])
    expect(reporter.update(own)).toEqual([])
    expect(reporter.update({ ...own, finalHeight: 11 })).toEqual(['The room has resumed: block 11 is final.'])
    expect(reporter.update({ ...own, finalHeight: 12 })).toEqual([])
  })

  it('report a forced restart as failed if no further block becomes final', { tags: 'slow' }, async () => {
    let at = 0
    const node = { status: () => ({ ...own, paused, at: (at += 40_000) }) }
    expect(await forceRestart(node, async () => ({ ok: true }), new AbortController().signal)).toContain(
      'The forced restart failed'
    )
  })

  it('do not report a forced restart as failed because the server slept', async () => {
    const [sleepMs, readings] = [3_600_000, [0, 0, 1, 1]]
    const status = () => {
      const finalHeight = readings.length === 1 ? 11 : 10
      return { ...own, paused, finalHeight, at: readings.shift()! * sleepMs }
    }
    expect(await forceRestart({ status }, async () => ({ ok: true }), new AbortController().signal)).toContain(
      'The forced restart succeeded'
    )
  })

  it('say that no forced restart was made when --re-anchor is given to a room that is already finalising blocks', async () => {
    let finalHeight = 0
    const submit = vi.fn()
    expect(
      await forceRestart(
        { status: () => ({ ...own, finalHeight: finalHeight++ }) },
        submit,
        new AbortController().signal
      )
    ).toContain('without a checkpoint')
    expect(submit).not.toHaveBeenCalled()
  })
})

describe('recovery options', () => {
  it('are passed to the node, and rejected if the stored room forbids them', async () => {
    const data = scratchFolder()
    const server = await serve(data, '--membership', 'invited', '--recovery', 'none')
    expect((await (await server.get('/api/status')).json()).room.recovery).toBe('none')
    expect(output).not.toContain('Warning')
    await server.stop()
    await expect(serve(data, '--recovery', 'anchored')).rejects.toThrow(/This room has no anchor.*--new-network/)
  })

  it('cannot take the anchor from a stored room', async () => {
    const data = scratchFolder()
    await (await serve(data)).stop()
    expect(output).not.toContain('no anchor')
    await expect(serve(data, '--recovery', 'proven')).rejects.toThrow(/This room is anchored.*--new-network/)
  })

  it('tell the operator of an unanchored room how to get an anchor, unless it was declined', async () => {
    const data = scratchFolder()
    await (await serve(data, '--recovery', 'proven')).stop()
    await (await serve(data, '--recovery', 'proven')).stop()
    expect(output).not.toContain('no anchor')
    await serve(data)
    expect(output).toMatch(/This room has no anchor.*--new-network/)
  })

  it.each([
    ['--anchor-after', /Warning: --anchor-after .* 40 s .* discards blocks/],
    ['--leak', /Warning: .*40 heights.*even one member is on both sides/]
  ])('cause a warning when the risky flag %s is used', async (flag, warning) => {
    await serve(scratchFolder(), flag, '40')
    expect(output).toMatch(warning)
  })
})
