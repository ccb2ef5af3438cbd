import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { hasUsableSandbox } from './chromium.mjs'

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
