import { afterEach, expect, it, vi } from 'vitest'
import { paintMeme } from './memePainter.ts'
import { thumbnailOf } from './thumbnails.ts'

vi.mock('./memePainter.ts', () => ({ paintMeme: vi.fn() }))
afterEach(() => vi.unstubAllGlobals())

it('retries painting a thumbnail after a failure, and caches the successful result', async () => {
  const bitmap = { width: 480 }
  vi.stubGlobal('document', { fonts: { load: async () => [] } })
  vi.stubGlobal('requestAnimationFrame', callback => callback())
  vi.stubGlobal(
    'OffscreenCanvas',
    class {
      getContext = () => ({})
      transferToImageBitmap = () => bitmap
    }
  )
  vi.mocked(paintMeme).mockImplementationOnce(() => {
    throw new Error('context lost')
  })
  const thumbnail = () => thumbnailOf('meme', { format: 'text', text: 'Hello' }, 'card')

  await expect(thumbnail()).rejects.toThrow('context lost')
  expect(await thumbnail()).toBe(bitmap)
  expect(await thumbnail()).toBe(bitmap)
  expect(paintMeme).toHaveBeenCalledTimes(2)
})
