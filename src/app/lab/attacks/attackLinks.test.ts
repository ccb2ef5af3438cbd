import { describe, expect, it } from 'vitest'
import { doubleSpendHref, parseDoubleSpendLink, parseSelfishMiningLink, selfishMiningHref } from './attackLinks.ts'

const queryOf = (href: string) => href.split('?')[1]!

describe('links to the attacks', () => {
  it('keep every setting', () => {
    const sample = { seed: 9, run: 12, step: 4 }
    const doubleSpend = { percent: 51, confirmations: 0, ...sample }
    expect(doubleSpendHref(doubleSpend)).toBe('#/lab/double-spend?q=51&z=0&s=9&n=12&t=4')
    expect(parseDoubleSpendLink(queryOf(doubleSpendHref(doubleSpend))).settings).toEqual(doubleSpend)
    const selfish = { percent: 25, gammaPercent: 50, ...sample }
    expect(selfishMiningHref(selfish)).toBe('#/lab/selfish-mining?q=25&g=50&s=9&n=12&t=4')
    expect(parseSelfishMiningLink(queryOf(selfishMiningHref(selfish))).settings).toEqual(selfish)
  })

  it('may leave settings out', () => {
    expect(parseDoubleSpendLink('z=6')).toMatchObject({ settings: { percent: 30, confirmations: 6 }, isDamaged: false })
  })

  it.each(['q=', 'q=0', 'q=99', 'q=1e1', 'q=-5', 'q=12.5', 'q=half', 'q=33'])(
    'report the invalid setting %s and keep the others',
    setting => {
      expect(parseSelfishMiningLink(`${setting}&g=50`)).toMatchObject({
        settings: { percent: 40, gammaPercent: 50 },
        isDamaged: true
      })
    }
  )
})
