/**
 * Runs the installer with a PATH that holds only stand-ins, which record their arguments.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { which } from './systemPackages.ts'

const MODULE = new URL('./systemPackages.ts', import.meta.url).href
const isDebian = existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))
const INSTALL = 'apt-get install -y --no-install-recommends coturn'

/**
 * Calls the module in a process whose pauses take no time.
 * @param programs the programs on the PATH, each with its exit code or its shell script
 * @param typed what the user types. Without it, there is no terminal.
 */
function run(call: string, programs: Record<string, number | string>, userId = 0, typed?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-packages-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const log = join(folder, 'log')
  const addProgram = (name: string, body: string) =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 })
  writeFileSync(log, '')
  for (const [name, body] of Object.entries(programs))
    addProgram(name, `echo ${name} "$@" >>"${log}"; ${typeof body === 'number' ? `exit ${body}` : body}`)
  const script = `process.getuid = () => ${userId}; Atomics.wait = () => 'timed-out'; import('${MODULE}').then(packages => packages.${call})`
  writeFileSync(join(folder, 'call.mjs'), script)
  const options = { cwd: folder, env: { PATH: folder, LC_ALL: 'de_DE.UTF-8' }, encoding: 'utf8' } as const
  const { status, stdout, stderr } =
    typed === undefined
      ? spawnSync(process.execPath, ['call.mjs'], options)
      : spawnSync(which(['script'])!, ['-qec', `"${process.execPath}" call.mjs`, '/dev/null'], {
          ...options,
          input: typed
        })
  expect(status, stderr).toBe(0)
  return { commands: readFileSync(log, 'utf8').split('\n').filter(Boolean), stdout, stderr }
}

describe.runIf(isDebian)('installCoturn', () => {
  it.each([
    [
      'keeps the service from starting',
      { 'apt-get': 0, systemctl: 0 },
      ['apt-get update', 'systemctl mask coturn', INSTALL, 'systemctl unmask coturn', 'systemctl disable coturn']
    ],
    ['works without systemd', { 'apt-get': 0 }, ['apt-get update', INSTALL]],
    [
      'installs nothing if the service cannot be masked',
      { 'apt-get': 0, systemctl: 1 },
      ['apt-get update', 'systemctl mask coturn']
    ],
    ['succeeds although apt fails', { 'apt-get': 1 }, ['apt-get update']],
    ['leaves an existing installation alone', { 'apt-get': 0, systemctl: 0, turnserver: 0 }, []]
  ])('%s', (_, programs, commands) => expect(run('installCoturn()', programs).commands).toEqual(commands))
})

describe.runIf(isDebian)('for an ordinary user', () => {
  const PROGRAMS = { 'apt-get': 0, sudo: 0 }

  it.each([
    ['there is no terminal', undefined],
    ['the user only presses Enter', '\n'],
    ['the answer is no', 'no\n']
  ])('only names the command if %s', (_, typed) => {
    const { commands, stdout } = run('installCoturn()', PROGRAMS, 1000, typed)
    expect(commands).toEqual([])
    expect(stdout).toContain('run: sudo apt-get install coturn')
  })

  it('calls sudo after a yes', () => {
    const { commands, stdout } = run('installCoturn()', PROGRAMS, 1000, 'y\n')
    expect(stdout).toContain('coturn. Install with sudo? [y/N]')
    expect(commands).toEqual(['sudo apt-get update', `sudo ${INSTALL}`])
  })
})

describe.runIf(isDebian)('while another program holds a lock of apt', () => {
  const BUSY = 'Could not get lock /var/lib/apt/lists/lock. It is held by process 321 (unattended-upgr)'
  const REFUSE = `if [ "$LC_ALL" = C ]; then echo 'E: ${BUSY}'; else echo 'E: Sperre belegt'; fi >&2; exit 100`
  /** Refuses each subcommand once. */
  const BUSY_ONCE = `[ -e "$1" ] && exit 0; : >"$1"; ${REFUSE}`

  it('waits for the package lists and for dpkg, in any language, and says so', () => {
    const { commands, stdout, stderr } = run('installCoturn()', { 'apt-get': BUSY_ONCE })
    expect(commands).toEqual(['apt-get update', 'apt-get update', INSTALL, INSTALL])
    expect(stdout).toContain(`Waiting up to 300 s for apt: ${BUSY}`)
    expect(stderr).not.toContain(BUSY)
  })

  it('waits for an installer that calls apt-get itself, as Playwright does', () => {
    const { commands } = run("runInstaller(['playwright'])", { playwright: 'apt-get update', 'apt-get': BUSY_ONCE })
    expect(commands.filter(command => command === 'apt-get update')).toHaveLength(2)
  })

  it('gives up after the stated time, with the cause and a remedy', () => {
    const { commands, stdout, stderr } = run('installCoturn()', { 'apt-get': REFUSE })
    expect(commands).not.toContain(INSTALL)
    expect(stdout.match(/Waiting/g)).toHaveLength(1)
    expect(stderr).toContain(`${BUSY}\napt is still busy after 300 s. Let the other program finish, and try again.`)
  })

  it('shows any other error at once', () => {
    const { commands, stderr } = run('installCoturn()', { 'apt-get': 'echo E: No space >&2; exit 100' })
    expect(commands).toEqual(['apt-get update'])
    expect(stderr).toContain('E: No space')
  })
})
