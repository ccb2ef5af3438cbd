import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { DEFAULT_CONTEST, MAX_ENTRANTS } from '#shared/contest/contest'
import { readTryOptions, runTry } from './tryCommand'

async function folderWith(files: Record<string, string>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-try-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), text)
  }
  return folder
}

describe('quorumble try', () => {
  it('has defaults, and reads its options', async () => {
    expect(await readTryOptions([])).toEqual({ paths: [], entrants: [], settings: DEFAULT_CONTEST, format: 'text' })
    expect(await readTryOptions(['--seeds', '3', '--seed-start', '9', '--blocks', '20', '--csv'])).toMatchObject({
      settings: { seeds: 3, firstSeed: 9, blocks: 20 },
      format: 'csv'
    })
    expect(await readTryOptions(['--help'])).toBeNull()
  })

  it.each([
    ['--seeds 0', '--seeds is "0". Give a whole number from 1 to 1000.'],
    ['--blocks 1e3', '--blocks is "1e3"'],
    ['--seed-start 1.5', '--seed-start is "1.5"'],
    ['--json --csv', 'either --json or --csv'],
    ['no-such-agent.js', 'no-such-agent.js cannot be read (ENOENT)']
  ])('rejects %s', async (args, message) => {
    await expect(readTryOptions(args.split(' '))).rejects.toThrow(message)
  })

  it('enters each agent of a folder and its subfolders once, and skips other files', async () => {
    const folder = await folderWith({ 'a.toml': '', 'a.js': '', '._a.js': '', 'notes.txt': '', 'bo/agent.js': '' })
    const options = await readTryOptions([folder, join(folder, 'a.js')])
    expect(options!.entrants.map(({ name, problem }) => [name, problem])).toEqual([
      ['a', undefined],
      ['bo/agent', undefined]
    ])
  })

  it('refuses a folder with no agents or too many', async () => {
    await expect(readTryOptions([await folderWith({})])).rejects.toThrow('has no .toml or .js files')
    const crowd = Object.fromEntries(Array.from({ length: MAX_ENTRANTS + 1 }, (_, i) => [`${i}.toml`, '']))
    await expect(readTryOptions([await folderWith(crowd)])).rejects.toThrow('the limit is 100')
    await expect(readTryOptions([await folderWith(crowd), '--together'])).rejects.toThrow('the limit is 40')
  })

  it('puts all entries into one room with --together, and leaves out a broken one', { tags: 'slow' }, async () => {
    const folder = await folderWith({
      'waits.js': 'async function decide() { return { produce: true } }',
      'counts.js': 'function decide(view) { return { produce: view.backing.proposers.length > 0 } }',
      'plain.js': 'const decide = () => ({ produce: true })'
    })
    const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
    onTestFinished(() => log.mockRestore())
    expect(await runTry((await readTryOptions([folder, '--together', '--seeds', '1', '--blocks', '6']))!)).toBe(false)
    const output = log.mock.calls.join('\n')
    const blocksWon = [...output.matchAll(/^ *\d+ +[\d.]+ +([\d.]+) /gm)].map(([, won]) => Number(won))
    expect([blocksWon.length, blocksWon.reduce((sum, won) => sum + won, 0)]).toEqual([7, 6])
    expect(output).toMatch(/Expected blocks +Blocks won/)
    expect(output).toMatch(/waits is not ranked\. .*returned a promise/)
    expect(output).not.toContain('had an error')
    expect(output).toMatch(/Replay: quorumble try .* --together --seeds 1 /)
  })

  it('ranks the others when one entry never ends, and prints its text harmlessly', { tags: 'slow' }, async () => {
    const folder = await folderWith({
      'endless.js': 'function decide() {\r\n  for (;;) Math.abs(1)\r\n}',
      'loud.js': 'function decide() { throw "\\u001b[2J" }',
      'plain.js': 'const decide = () => ({ produce: true })'
    })
    const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
    onTestFinished(() => log.mockRestore())
    expect(await runTry((await readTryOptions([folder, '--seeds', '1', '--blocks', '5']))!)).toBe(false)
    const output = log.mock.calls.join('\n')
    expect(output).toMatch(/\d +plain\n/)
    expect(output).toMatch(/endless is not ranked\. .*endless\.js, line 2: The script ran out of fuel/)
    expect(output).toContain('The script threw: \\x1b[2J')
    expect(output).toMatch(/Replay: quorumble try .* --seeds 1 --seed-start 1 --blocks 5$/)
  })
})
