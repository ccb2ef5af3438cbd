/**
 * Tests a real server whose node is mocked to report a pause. restore.test.ts and src/sim cover
 * real pauses.
 */
import { readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { forceRestart } from './forcedRestart.ts'
import { openNode } from './openNode.ts'
import { readOptions } from '../cli/options/options.ts'
import { startServer } from '../listener/server.ts'
import { fakeStatus } from '../testing/fakeNode.ts'
import { scratchFolder } from '../testing/released.ts'

const POLL = { timeout: scaledTimeout(20_000), interval: 50 }
const paused = { cause: 'quorum', since: 0, missing: [{ publicKey: 'aa', name: 'Ada' }], newcomers: 1 }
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
})

async function serve(data, ...args) {
  const nodes = []
  const open = async (store, options, host) => {
    const opened = await openNode(store, options, host)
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
    return vi.spyOn(nodes[0], 'status').mockReturnValue({ ...status, paused })
  }
  return { ...server, stop, pause, get: path => fetch(`http://127.0.0.1:${server.port}${path}`) }
}

describe('an unattended server', () => {
  it('keeps a room that has long been paused while a newcomer waits', { tags: 'slow' }, async () => {
    const data = scratchFolder()
    const server = await serve(data, '--recovery', 'proven')
    const status = server.pause()
    await expect.poll(() => output, POLL).toContain('The room is paused')
    status.mockClear()
    await expect.poll(() => status.mock.calls.length, POLL).toBeGreaterThan(2)
    expect(await (await server.get('/api/status')).json()).toMatchObject({ networkId: server.networkId })
    expect(readdirSync(data).filter(name => name.startsWith('node-until-'))).toEqual([])
  })

  it('lists and reopens a room that release 0.10.0 set aside by itself', async () => {
    const data = scratchFolder()
    const name = 'node-until-2027-01-08T10-00-00-000Z-auto'
    const old = await serve(data)
    await old.stop()
    await (await serve(data, '--new-network')).stop()
    renameSync(join(data, /--reopen (\S+)/.exec(output)[1]), join(data, name))

    await expect(serve(data, '--reopen', '../elsewhere')).rejects.toThrow(`Give --reopen one of: ${name}.`)
    expect((await serve(data, '--reopen', name)).networkId).toBe(old.networkId)
    expect(readdirSync(data).filter(each => each.startsWith('node-until-'))).toHaveLength(1)
  })
})

describe('operator messages', () => {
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
    ).toContain('with the same validators')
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
