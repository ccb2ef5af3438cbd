/**
 * Runs a real server on a real file system that fills up.
 * @module-tag slow
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { POLL, serve } from '../testing/inProcessServer.ts'
import { createSmallDisk, hasSmallDisks } from '#scripts/test/fixtures/smallDisk'

let output = ''
beforeEach(() => {
  output = ''
  for (const level of ['log', 'error']) vi.spyOn(console, level).mockImplementation(text => (output += `${text}\n`))
})
afterEach(() => vi.restoreAllMocks())

describe.runIf(hasSmallDisks())('a server whose disk fills up', { timeout: scaledTimeout(180_000) }, () => {
  it('warns, names the full disk, resumes, and has every final block after a restart', async () => {
    const disk = await createSmallDisk(16)
    onTestFinished(() => disk.remove())
    const options = readOptions(['--data', disk.path, '--block-interval', '100'], {})
    const server = await serve(options)
    const json = async path => (await server.get(path)).json()
    // With a snapshot, the server could prune.
    await server.finalises(70)
    expect(output).toMatch(/Warning: the disk that holds \S+ has only 1\d MB free/)
    expect((await json('/api/status')).storage.state).toBe('low')

    disk.fill()
    await expect.poll(() => server.node.status().paused, POLL).not.toBeNull()
    await expect.poll(() => output, POLL).toContain(`The disk that holds ${disk.path} is full.`)
    const status = await json('/api/status')
    expect(status).toMatchObject({ storage: { state: 'full' }, reason: expect.stringContaining('disk') })
    expect(JSON.stringify(status)).not.toContain(disk.path)
    expect(await json('/healthz')).toMatchObject({ ok: true, storage: 'full' })
    expect(await server.node.submit({ kind: 'reanchor' })).toMatchObject({
      ok: false,
      message: expect.stringContaining('is full')
    })
    expect((await server.get('/api/blocks/1')).status).toBe(200)
    await expect.poll(async () => (await server.get('/metrics')).text(), POLL).toContain('quorumble_store_free_bytes 0')
    // The terminal is updated once a second, and must get the chance to give wrong advice.
    await sleep(2000)

    disk.free()
    await server.finalises(20)
    await expect.poll(() => output, POLL).toContain('Writes to the disk succeed again')
    const { finalHeight, finalHash } = server.node.status()
    await server.stop()
    expect(output).not.toMatch(/--re-anchor|--new-network/)

    const restarted = await serve(options)
    expect(restarted.node.status().finalHeight).toBeGreaterThanOrEqual(finalHeight)
    expect((await restarted.node.block(finalHeight)).value.hash).toBe(finalHash)
    expect(await restarted.node.block(1)).toMatchObject({ ok: true })
    await restarted.finalises(3)
  })
})
