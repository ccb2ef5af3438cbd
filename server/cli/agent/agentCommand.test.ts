import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { readAgentOptions } from './agentCommand.ts'
import { exitOnStartError } from '../process/exitOnStartError.ts'

let folder = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-agent-'))
  await writeFile(join(folder, 'poet.toml'), 'name = "Poet"\n[meme_config]\nenabled = true\n')
  await writeFile(join(folder, 'poet.js'), 'function decide() { return { produce: true } }')
  await writeFile(join(folder, 'BARD.TOML.txt'), Buffer.from('\uFEFFname = "Zoë"\r\n', 'utf16le'))
  await writeFile(join(folder, 'ansi.toml'), Buffer.from('name = "Zoë"\n', 'latin1'))
  await writeFile(join(folder, 'bad.toml'), 'name = "Poet"\nmax_transactions = "many"\n')
})
afterAll(() => rm(folder, { recursive: true, force: true }))

const read = (args: string[], env = {}) => readAgentOptions(args, env, '/home/ada')
const pathOf = (name: string) => join(folder, name)

describe('readAgentOptions', () => {
  it('prints an error that quotes the file on one line, without terminal commands', async () => {
    const printed = vi.spyOn(console, 'error').mockReturnValue()
    vi.spyOn(process, 'exit').mockReturnValue(undefined as never)
    onTestFinished(() => void vi.restoreAllMocks())
    await writeFile(pathOf('forged.toml'), String.raw`"x\nBlock 9 is final.\u001b[2J" = 1`)
    await exitOnStartError(async () => {
      await read([pathOf('forged.toml')])
    })
    expect(printed.mock.calls).toEqual([[expect.stringContaining(String.raw`x Block 9 is final.\x1b[2J`)]])
  })

  it('reads the agent’s name, configuration and script from its files, and names the data folder after those files', async () => {
    expect(await read([pathOf('poet.toml'), pathOf('poet.js')])).toEqual({
      join: 'http://127.0.0.1:8080',
      name: 'Poet',
      dataDirectory: join('/home/ada', 'agents', 'poet'),
      program: { toml: expect.stringContaining('[meme_config]'), script: expect.stringContaining('decide') },
      scriptFile: pathOf('poet.js')
    })
    expect(
      await read([pathOf('poet.js'), '--name', 'Bard', '--data', 'here'], { QUORUMBLE_JOIN: 'http://class:1' })
    ).toMatchObject({
      join: 'http://class:1',
      name: 'Bard',
      dataDirectory: 'here',
      program: { toml: '' }
    })
    expect(await read(['--help'])).toBeNull()
  })

  it('gives a light node a data folder of its own, or one named after its key file', async () => {
    expect(await read(['--role', 'light'])).toMatchObject({ dataDirectory: join('/home/ada', 'agents', 'light') })
    await writeFile(pathOf('ada.json'), '{}')
    expect(await read(['--role', 'light', '--key', pathOf('ada.json')])).toMatchObject({
      role: 'light',
      key: '{}',
      dataDirectory: join('/home/ada', 'agents', 'ada')
    })
  })

  it.each([
    [['poet.txt'], /Unexpected file "poet.txt".*one .toml file/],
    [['a.toml', 'b.toml'], /Unexpected file "b.toml"/],
    [['nowhere.toml'], /nowhere.toml cannot be read \(ENOENT\)/],
    [['--role', 'light', 'a.toml'], /light node proposes no blocks.*"a.toml".*leave out --role light/],
    [['--role', 'archive'], /--role is "archive". Give full or light/],
    [['--key', 'ada.json'], /--key is only for a light node/],
    [['--role', 'light', '--key', 'nowhere.json'], /nowhere.json cannot be read/],
    [['--prot'], /--prot.*quorumble agent --help/]
  ])('rejects the arguments %j with a helpful message', async (args, message) => {
    await expect(read(args)).rejects.toThrow(message)
  })

  it('reads UTF-16 files saved by Windows, and rejects a file in a legacy code page instead of guessing its encoding', async () => {
    expect(await read([pathOf('BARD.TOML.txt')])).toMatchObject({
      name: 'Zoë',
      dataDirectory: join('/home/ada', 'agents', 'BARD')
    })
    await expect(read([pathOf('ansi.toml')])).rejects.toThrow(/ansi.toml is saved in an old encoding.*UTF-8/)
  })

  it('reports the line number of an invalid setting', async () => {
    await expect(read([pathOf('bad.toml')])).rejects.toThrow(/bad.toml, line 2: /)
  })
})
