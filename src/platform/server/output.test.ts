import { expect, it, onTestFinished, vi } from 'vitest'
import { printError, printLine } from './output.ts'

it.each([
  ['Block #3 is final.', 'Block #3 is final.'],
  ['  علی\u200Cرضا 👩\u200D💻', '  علی\u200Cرضا 👩\u200D💻'],
  ['ha\r\nBlock #9 is final.\u2028a\u2029b\u0085c\vd\fe', 'ha Block #9 is final. a b c d e'],
  ['\u001B[2J\u009B1A\u001B]0;x\u0007\b', String.raw`\x1b[2J\x9b1A\x1b]0;x\x07\x08`],
  ['a\u202Eb\u2068c\u2069\u200F', 'abc']
])('prints %j as one harmless line', (text, line) => {
  const [log, error] = (['log', 'error'] as const).map(level => vi.spyOn(console, level).mockReturnValue())
  onTestFinished(() => void vi.restoreAllMocks())
  printLine(text)
  printError(text)
  expect([log!.mock.calls, error!.mock.calls]).toEqual([[[line]], [[line]]])
})
