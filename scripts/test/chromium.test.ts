import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { findChromium, hasUsableSandbox } from './chromium.ts'

// On macOS, a real browser in /Applications would be found first.
it.skipIf(process.platform === 'darwin')('finds Edge where Windows installs it, but prefers Chrome', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-chromium-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  for (const variable of ['PATH', 'ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA'])
    vi.stubEnv(variable, join(folder, variable))
  vi.stubEnv('CHROMIUM_PATH', '')
  const install = (path: string): string => {
    const executable = join(folder, path)
    mkdirSync(dirname(executable), { recursive: true })
    writeFileSync(executable, '', { mode: 0o755 })
    return executable
  }

  const edge = install('ProgramFiles(x86)/Microsoft/Edge/Application/msedge.exe')
  expect(await findChromium()).toBe(edge)
  const chrome = install('LOCALAPPDATA/Google/Chrome/Application/chrome.exe')
  expect(await findChromium()).toBe(chrome)
})

// The stand-ins are shell scripts, and Windows has none of these sandbox errors.
it.skipIf(process.platform === 'win32').each([
  ['starts', 'exit 0', true],
  ['finds no sandbox', 'echo "FATAL: No usable sandbox!" >&2; exit 134', false],
  [
    'has a misconfigured helper',
    'echo "The SUID sandbox helper binary was found, but is not configured correctly." >&2; exit 134',
    false
  ],
  ['fails for another reason', 'echo "libnss3.so: cannot open shared object file" >&2; exit 127', true]
])('detects whether the sandbox is usable when Chromium %s', (_, script, usable) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-chromium-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const executable = join(folder, 'chromium')
  writeFileSync(executable, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  expect(hasUsableSandbox(executable)).toBe(usable)
})
