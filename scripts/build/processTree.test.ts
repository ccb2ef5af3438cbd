import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { signalTree } from './processTree.ts'

// On Windows itself, runCommand.test.ts ends a real tree.
it.skipIf(process.platform === 'win32')('uses taskkill on Windows, but never for a child that has exited', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-tree-'))
  const log = join(folder, 'log')
  writeFileSync(join(folder, 'taskkill'), `#!/bin/sh\necho "$@" >>"${log}"\n`, { mode: 0o755 })
  vi.stubEnv('PATH', folder)
  const spies = [
    vi.spyOn(process, 'platform', 'get').mockReturnValue('win32'),
    vi.spyOn(process, 'kill').mockReturnValue(true)
  ]
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore()
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  signalTree({ pid: 41, exitCode: 0, signalCode: null }, 'SIGKILL')
  signalTree({ pid: 42, exitCode: null, signalCode: null }, 'SIGTERM')
  expect(readFileSync(log, 'utf8')).toBe('/pid 42 /t /f\n')
  expect(process.kill).not.toHaveBeenCalled()
})
