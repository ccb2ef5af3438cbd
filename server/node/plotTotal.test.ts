/** Runs `--plot` on a real server, and on plots that are too large to create in a test. */
import { readdirSync, rmSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import { openNode } from '../room/openNode.ts'
import { startServer } from '../listener/server.ts'
import { EVENTUALLY, printedErrors, testDisk } from '../testing/fullDisk.ts'
import { scratchFolder } from '../testing/released.ts'
import { hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { openServerPlots } from '../threads/plotThread.ts'
import { ensurePlots } from './plotTotal.ts'
import { consoleReporter } from '#platform/server/output'

const MIB = 1 << 20
const SLOW = { tags: 'slow', timeout: scaledTimeout(180_000) }

describe('the plots that --plot adds', () => {
  async function plan(wanted: number, existing: number[], countedBytes: number | null = null) {
    const errors = printedErrors()
    const plotOf = (mib: number, i: number) => ({ name: `${i}.plot`, leaves: (mib * MIB) / 32 })
    const added: number[] = []
    const sizes = Array.from({ length: 10 }, (_, power) => MIB << power)
    const space = async command => {
      if (command?.kind === 'make') added.push(command.bytes / MIB)
      return { ok: true, value: { plots: [...existing, ...added].map(plotOf), sizes, countedBytes } }
    }
    await ensurePlots(
      { space, status: () => ({ publicKey: 'ab'.repeat(32) }) },
      wanted * MIB,
      scratchFolder(),
      consoleReporter
    )
    return { added, errors }
  }

  it.each([
    [1, [], [1]],
    [1, [1], []],
    [4, [1, 1], [2]],
    [100, [], [64, 32, 4]],
    [100, [64], [32, 4]],
    [1100, [64], [512, 512, 8, 4]]
  ])('for %i MiB beside plots of %j are %j', async (wanted, existing, added) => {
    expect(await plan(wanted, existing)).toEqual({ added, errors: [] })
  })

  it.each([
    [1, [1, 2, 4], /holds 7 MiB .* more than --plot 1\. .* delete 2\.plot \(4 MiB\), 1\.plot \(2 MiB\)\.$/],
    [3, [4, 1], /delete 0\.plot \(4 MiB\)\. The next start then creates the missing 2 MiB\.$/],
    [7679, [...Array<number>(14).fill(512), 256], /only 7424 of the 7679 MiB .* Give --plot 7424\.$/],
    [7680, [...Array<number>(13).fill(512), 1, 2], /only 6659 .* delete 13\.plot \(1 MiB\), 14\.plot \(2 MiB\)\.$/]
  ])('cannot make %i MiB of %j, which the operator is told', async (wanted, existing, notice) => {
    expect(await plan(wanted, existing)).toEqual({ added: [], errors: [expect.stringMatching(notice)] })
  })

  it('may exceed what the room counts, which the operator is told', async () => {
    expect((await plan(6, [], 2 * MIB)).errors).toEqual([
      expect.stringMatching(/^This room counts only 2 MiB per agent .*leavesPerOwner=24576$/)
    ])
  })
})

async function serve(data: string, ...args: string[]) {
  const options = readOptions(['--data', data, '--host', '127.0.0.1', ...args], {})
  const server = await startServer({ ...options, port: 0 }, openNode, join(data, 'no page'))
  onTestFinished(() => server.stop())
  const space = async () => (await fetch(`http://127.0.0.1:${server.port}/api/space`)).json()
  const holds = (...mebibytes: number[]) =>
    vi.waitFor(async () => {
      const whole = (await space()).plots.filter(({ state }) => state === 'whole')
      expect(whole.map(({ leaves }) => (leaves * 32) / MIB).sort()).toEqual(mebibytes)
    }, EVENTUALLY)
  return { holds, stop: () => server.stop() }
}

const plotFiles = (data: string): string[] =>
  readdirSync(data, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.plot'))
    .map(name => join(data, name))

it('a server follows a changed --plot, and deletes no plot', SLOW, async () => {
  const errors = printedErrors()
  const data = scratchFolder()
  const run = async (args: string[], sizes: number[], notice?: string) => {
    const server = await serve(data, ...args)
    await server.holds(...sizes)
    if (notice) await vi.waitFor(() => expect(errors.join('\n')).toContain(notice), EVENTUALLY)
    await server.stop()
  }
  await run(['--plot', '1'], [1])
  await run(['--plot', '2'], [1, 1])
  await run(['--plot', '4'], [1, 1, 2])
  expect(errors).toEqual([])
  await run(['--plot', '1'], [1, 1, 2], 'holds 4 MiB of plots, which is more than --plot 1')

  for (const file of plotFiles(data)) if (errors[0]!.includes(basename(file))) rmSync(file)
  expect(plotFiles(data).map(file => Math.round(statSync(file).size / MIB))).toEqual([1])
  await run(['--plot', '1', '--new-network'], [1], 'holds another 1 MiB of plots, which belong to a different key')
  expect(plotFiles(data)).toHaveLength(2)
})

describe.skipIf(!hasSmallDisks())('on a full disk', () => {
  it('a plot that was refused is created once there is space', SLOW, async () => {
    const errors = printedErrors()
    const disk = await testDisk(8)
    disk.fill(1.5 * MIB)
    const server = await serve(disk.path, '--plot', '2')
    await vi.waitFor(() => expect(errors.join()).toContain('keeps trying'), EVENTUALLY)
    disk.free()
    await server.holds(2)
    expect(errors.filter(line => line.includes('plot'))).toEqual([expect.stringMatching(/needs 2 MiB.* keeps trying/)])
  })

  it('an unfinished plot is reported once, and continues by itself', SLOW, async () => {
    const errors = printedErrors()
    const disk = await testDisk(4)
    const owner = new Uint8Array(32).fill(7)
    const plots = await openServerPlots(disk.path, owner, false, consoleReporter)
    onTestFinished(() => plots.end())
    await plots.thread.open(owner)
    disk.fill(MIB / 2)
    await plots.thread.make(new Uint8Array(32), MIB / 32)
    await vi.waitFor(() => expect(errors).not.toEqual([]), EVENTUALLY)
    disk.free()
    await vi.waitFor(() => expect(errors).toHaveLength(2), EVENTUALLY)
    const [file] = plotFiles(disk.path)
    expect(errors).toEqual([expect.stringContaining(`${file}: The disk is full.`), `${file} is now ready for use.`])
    const [{ name, state }] = await plots.thread.plots()
    expect([state, await plots.thread.check(name)]).toEqual(['whole', 0])
  })
})
