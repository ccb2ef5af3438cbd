import { afterEach, expect, it, vi } from 'vitest'
import { saveFile } from './saveFile.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('keeps a download’s object URL valid for a user who takes a minute to confirm, and revokes the URL later', async () => {
  vi.useFakeTimers()
  const link = { href: '', download: '', click: vi.fn() }
  vi.stubGlobal('document', { createElement: () => link })
  vi.stubGlobal('navigator', { userAgent: 'Firefox' })
  const revoked = vi.spyOn(URL, 'revokeObjectURL')
  saveFile('agent.toml', 'name = "Ada"', 'application/toml')
  expect(link).toMatchObject({ href: expect.stringMatching(/^blob:/), download: 'agent.toml' })
  expect(link.click).toHaveBeenCalledOnce()
  vi.advanceTimersByTime(60_000)
  expect(revoked).not.toHaveBeenCalled()
  vi.runAllTimers()
  expect(revoked).toHaveBeenCalledWith(link.href)
})
