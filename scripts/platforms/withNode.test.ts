import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { root } from '../build/runCommand.mjs'

/** No real Node has this version, so the stand-in cannot replace a contributor's installation. */
const VERSION = `0.0.${process.pid}`
/** Creates a `node` that prints its arguments and fails. The fifth argument is the folder. */
const MICROMAMBA = `#!/bin/sh
mkdir -p "$5/bin"
printf '#!/bin/sh\\necho "other node $*"\\nexit 3\\n' > "$5/bin/node"
chmod +x "$5/bin/node"
`

// The stand-ins are shell scripts.
describe.skipIf(process.platform === 'win32')('npm run with-node', () => {
  let folder = ''
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorumble-with-node-'))
  })
  afterEach(() => {
    rmSync(folder, { recursive: true })
    rmSync(join(root, '.cache/conda/native', `nodejs-${VERSION}`), { recursive: true, force: true })
  })

  const withNode = (args: string[], path = folder) =>
    spawnSync(process.execPath, [join(root, 'scripts/platforms/withNode.mjs'), ...args], {
      encoding: 'utf8',
      env: { PATH: path }
    })

  it('installs Node once, and passes on the arguments, the output and the exit code', () => {
    writeFileSync(join(folder, 'micromamba'), MICROMAMBA, { mode: 0o755 })
    const command = [VERSION, 'node', '--help']
    const expected = { status: 3, stdout: 'other node --help\n' }
    expect(withNode(command, [folder, process.env.PATH].join(delimiter))).toMatchObject(expected)
    rmSync(join(folder, 'micromamba'))
    expect(withNode(command)).toMatchObject({ ...expected, stderr: '' })
  })

  it('says how to get micromamba', () => {
    const { status, stderr } = withNode([VERSION, 'node'])
    expect(status).toBe(1)
    expect(stderr).toContain('Install micromamba')
  })

  it.each(['22', 'npm test'])('answers the arguments "%s" with its usage', line => {
    const { status, stderr } = withNode(line.split(' '))
    expect(status).toBe(2)
    expect(stderr).toContain('Usage:')
  })
})
