/** @module-tag slow */
import { beforeAll, describe, expect, it } from 'vitest'
import { loopLineOf } from './loopLine.ts'
import { openSandbox } from './quickjs.ts'

const LOOPS = [
  'while (true) {}',
  'for (;;) Math.abs(1)',
  'do {\n    n++\n  } while (true)',
  'for (let i = 0; i < 10; i--) {\n    n += i\n  }',
  'while (n >= 0) {\n    Math.abs(n)\n  }'
]
const CODE_BEFORE = [
  '',
  '  Math.abs(2)\n  const limits = {\n    low: 1\n  }\n\n  // Wait for (at least) one turn.\n  const note = "while (waiting)"\n',
  '  function unused() {\n    for (const each of []) unused()\n  }\n  const twice = x => 2 * x\n',
  '  if (n) {\n    n++\n  }\n'
]

describe('the line of an endless loop', () => {
  let sandbox
  beforeAll(async () => (sandbox = await openSandbox()))

  it.each(LOOPS)('is inside %j, whichever step uses up the fuel', loop => {
    for (const before of CODE_BEFORE)
      // One more call moves the last step between a call and the jump back.
      for (const extraCall of ['', 'Math.abs(0)']) {
        const head = `${extraCall}\nfunction run(n) {\n${before}`
        const source = `${head}  ${loop}\n  for (const each of []) n++\n}\nrun(0)`
        const first = head.split('\n').length
        const { code, line } = sandbox.run(source, null).result
        expect(code).toBe('out-of-fuel')
        expect(line, source).toBeGreaterThanOrEqual(first)
        expect(line, source).toBeLessThan(first + loop.split('\n').length)
      }
  })

  it('moves to a nested loop, but not into another function', () => {
    expect(loopLineOf('for (const a of b) {\r\n  f()\r\n  while (true) {}\r\n}', 2)).toBe(3)
    expect(loopLineOf('function f() {\n  g()\n}\nfunction h() {\n  while (true) {}\n}', 2)).toBe(2)
  })

  it('keeps a line that is missing or beyond the end', () => {
    expect([loopLineOf('for (;;);', null), loopLineOf('for (;;);', 3)]).toEqual([null, 3])
  })
})
