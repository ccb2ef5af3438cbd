/** Draws for which shares of the hash power selfish mining pays. */
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { EMPTY, solid, tag } from '#app/ui/drawing/figures'
import { bar, COLOUR, label, line, MIDDLE, moved, note, WIDTH } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { MOTH } from '#app/lab/scriptedFaults'
import { colourOf } from '../cast.ts'

const text = pictureText.payoffs

/** An attacker's shares, from 0 to 1. */
export interface Payoff {
  power: number
  rewards: number
}

const TITLE = { at: [MIDDLE, 20] as Point, noteDrop: 20 }
/** A share of 1 would be `scale` long. */
const BARS = { left: 14, firstY: 86, pitch: 128, scale: 480, height: 28, gap: 32, inset: 6, verdictX: 282 }
const THRESHOLD_Y = 166

/** @param shares one attacker below a third of the power, and one above */
export function payoffs(shares: readonly Payoff[]): Marks {
  const share = (start: Point, size: number, words: string, fill: string): Marks => [
    bar(start, [BARS.scale * size, BARS.height], solid(fill)),
    label(moved(start, BARS.inset, 0), words, { anchor: 'start', isBold: true, colour: COLOUR.ink })
  ]
  const rows = shares.map(({ power, rewards }, row) => {
    const y = BARS.firstY + BARS.pitch * row
    const pays = rewards > power
    return [
      share([BARS.left, y], power, text.power(power), COLOUR.paper),
      share([BARS.left, y + BARS.gap], rewards, text.rewards(rewards), colourOf(MOTH)),
      tag([BARS.verdictX, y], pays ? text.gains : text.loses, pays ? 'cheat' : 'good')
    ]
  })
  return [
    label(TITLE.at, text.title, { isBold: true, size: 15 }),
    note(moved(TITLE.at, 0, TITLE.noteDrop), text.condition),
    line([0, THRESHOLD_Y], [WIDTH, THRESHOLD_Y], EMPTY),
    tag([MIDDLE, THRESHOLD_Y], text.threshold, 'muted'),
    rows
  ]
}
