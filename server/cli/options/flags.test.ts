import { homedir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readAgentOptions } from '../agent/agentCommand.ts'
import { readMineOptions } from '../mine/mineCommand.ts'
import { readOptions } from './options.ts'
import { readPageOptions } from '../pageCommand.ts'

it.each([
  [['--prot', '9000'], "Unknown option '--prot'. Did you mean --port?"],
  [['--ice-servers=turn:class:hunter2@turn.example'], "Unknown option '--ice-servers'. Did you mean --ice-server?"],
  [['--ice'], "Unknown option '--ice'. Did you mean --ice-server?"],
  [['--no-practice-ndes'], "Unknown option '--no-practice-ndes'. Did you mean --no-practice-nodes?"],
  [['--frobnicate'], "Unknown option '--frobnicate'."],
  [['-x'], "Unknown option '-x'."],
  [['--port', '1', 'new-network'], "Unexpected argument 'new-network'. Did you mean --new-network?"],
  [['--port'], "Option '--port <value>' argument missing."],
  [['--port', '--host'], "Option '--port' argument is ambiguous."],
  [['--ice-server', 'stun:a', 'turn:class:hunter2@turn.example'], "Unexpected argument 'turn:…'."],
  [['--ice-server turn:class:hunter2@turn.example'], "Unknown option '--ice-server turn:…'."]
])('answers %j with one line that contains no password', (args, message) =>
  expect(() => readOptions(args, {})).toThrow(
    expect.objectContaining({ message: `${message} Run "npm start -- --help" for the options.` })
  )
)

it('suggests the flags of the agent and the miner', async () => {
  await expect(readAgentOptions(['--jion', 'x'], {}, '/home')).rejects.toThrow('Did you mean --join?')
  expect(() => readMineOptions(['--plots', '1'])).toThrow('Did you mean --plot?')
})

it('needs a default data folder only if none is named', async () => {
  expect(readOptions([], { QUORUMBLE_DATA: '/data' }, null)?.dataDirectory).toBe('/data')
  expect(readOptions(['--help'], {}, null)).toBeNull()
  expect(() => readOptions([], {}, null)).toThrow(/no home directory.*--data/)
  expect((await readAgentOptions(['--data', '/data'], {}, null))?.dataDirectory).toBe('/data')
  await expect(readAgentOptions([], {}, null)).rejects.toThrow(/no home directory.*--data/)
})

it.each(['~/no-such/x', '~\\no-such\\x'])('expands %s in every option and variable that takes a path', async path => {
  const full = join(homedir(), 'no-such', 'x')
  expect(readOptions([`--data=${path}`, '--export', path, '--replay', path], { QUORUMBLE_RECORD: path })).toMatchObject(
    {
      dataDirectory: full,
      transfer: { file: full },
      replay: full,
      record: full
    }
  )
  expect(() => readOptions([], { QUORUMBLE_PASSPHRASE_FILE: path })).toThrow(`from ${full} (ENOENT)`)
  expect(await readAgentOptions([], { QUORUMBLE_DATA: path }, null)).toMatchObject({ dataDirectory: full })
  await expect(readAgentOptions([`${path}.js`], {}, '/')).rejects.toThrow(`${full}.js cannot be read`)
  expect(readMineOptions([path]).file).toBe(full)
  expect(readPageOptions([path]).folder).toBe(full)
})

it('leaves a tilde alone unless it stands for the home directory', async () => {
  for (const path of ['~backup', './~/x']) expect(readOptions(['--data', path], {}).dataDirectory).toBe(path)
  expect((await readAgentOptions(['--name', '~'], {}, '/')).name).toBe('~')
})
