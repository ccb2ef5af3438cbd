import { expect, it } from 'vitest'
import { totalsOfStudent } from './studentTotals.ts'

const CURRENT = { registeredAt: 90, blocksFinal: 1 }
const REPLIES = {
  phone: { ok: true, value: { registeredAt: 3, blocksFinal: 7 } },
  tablet: { ok: true, value: { registeredAt: 40, blocksFinal: 2 } },
  unregistered: { ok: false, code: 'unknown-agent', message: 'No agent has this key.' },
  unanswered: { ok: false, code: 'no-answer', message: 'No peer answered.' }
}
const totalsWith = (...keys) => totalsOfStudent(CURRENT, keys, async key => REPLIES[key])

it('dates a student from their first device, and counts the blocks of all devices', async () => {
  expect(await totalsWith('phone', 'tablet')).toEqual({ registeredAt: 3, blocksFinal: 10 })
})

it('ignores a key whose node never registered', async () => {
  expect(await totalsWith('unregistered')).toEqual(CURRENT)
})

it('gives no totals if an earlier key cannot be looked up', async () => {
  expect(await totalsWith('tablet', 'unanswered')).toBeNull()
})
