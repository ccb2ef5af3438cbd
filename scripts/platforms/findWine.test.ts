import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { findWine } from './findWine.ts'

// The stand-ins are shell scripts.
describe.skipIf(process.platform === 'win32')('findWine', () => {
  let folder = ''
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorumble-wine-'))
    vi.stubEnv('PATH', folder)
    vi.stubEnv('WINE', '')
  })
  afterEach(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })

  function install(name: string, version: string): string {
    const program = join(folder, name)
    writeFileSync(program, `#!/bin/sh\necho '${version}'\n`, { mode: 0o755 })
    return program
  }

  it('prefers the program that WINE names', () => {
    install('wine', 'wine-11.0')
    const program = install('own', 'wine-10.4 (Staging)')
    vi.stubEnv('WINE', program)
    expect(findWine()).toEqual({ program })
  })

  it('passes over a Wine that is too old', () => {
    install('wine', 'wine-8.0 (Debian 8.0~repack-4)')
    const program = install('wine64', 'wine-10.0')
    expect(findWine()).toEqual({ program })
  })

  it.each([
    ['wine-8.0', /is Wine 8, which is too old.*Install Wine 10/],
    ['something else', /does not report a version.*Install Wine 10/]
  ])('fails with a remedy if the program that WINE names prints "%s"', (version, message) => {
    vi.stubEnv('WINE', install('own', version))
    expect(findWine).toThrow(message)
  })
})
