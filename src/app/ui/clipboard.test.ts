import { afterEach, expect, it, vi } from 'vitest'

const offerManualCopy = vi.fn()
vi.doMock('./handover.ts', () => ({ offerManualCopy }))
vi.resetModules()
const { copyText } = await import('./clipboard.ts')

afterEach(() => void vi.unstubAllGlobals())

function stubDocument(execCommand) {
  const field = { select: vi.fn(), remove: vi.fn() }
  const button = { focus: vi.fn() }
  vi.stubGlobal('document', {
    activeElement: button,
    createElement: () => field,
    querySelector: () => null,
    body: { append() {} },
    execCommand
  })
  return { field, button }
}

it('starts the clipboard write during the click, before the text to copy is ready', async () => {
  const write = vi.fn(async () => undefined)
  vi.stubGlobal('navigator', { clipboard: { write } })
  vi.stubGlobal('ClipboardItem', function (parts) {
    return parts
  })
  const copied = copyText(Promise.resolve('a link'))
  expect(write).toHaveBeenCalledOnce()
  expect(await copied).toBe(true)
  const [[[item]]] = write.mock.calls
  expect(await (await item['text/plain']).text()).toBe('a link')
})

it('copies through a text selection on plain HTTP, and then restores the focus', async () => {
  vi.stubGlobal('navigator', {})
  const { field, button } = stubDocument(() => true)
  expect(await copyText(Promise.resolve('a link'))).toBe(true)
  expect(field.value).toBe('a link')
  expect(button.focus).toHaveBeenCalled()
})

it('shows the text for manual copying when both the Clipboard API and the fallback fail', async () => {
  vi.stubGlobal('navigator', {
    clipboard: { writeText: () => Promise.reject(new DOMException('denied', 'NotAllowedError')) }
  })
  stubDocument(() => false)
  expect(await copyText('a link')).toBe(false)
  await vi.dynamicImportSettled()
  expect(offerManualCopy).toHaveBeenCalledWith('a link')
})
