import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { renderOverview } from './overviewPage.ts'

const taken = ['room-dark.png', 'room-phone-dark.png', 'why-won-light.png']
/** On Windows, this includes the current drive. */
const drawn = pathToFileURL('/drawn').href

it('groups screenshots by the UI state that they show, and puts each design drawing next to the matching screenshots', () => {
  const page = renderOverview(taken, ['/drawn/room-phone.png', '/drawn/why-waiting "1".png', '/drawn/wall.png'])
  const order = [
    '<h2>room<',
    'src="room-dark.png',
    'src="room-phone-dark.png',
    `src="${drawn}/room-phone.png`,
    '<h2>why-won<',
    'src="why-won-light.png'
  ]
  const positions = [
    ...order,
    `src="${drawn}/why-waiting%20%221%22.png`,
    'without a screenshot',
    `src="${drawn}/wall.png`
  ].map(part => page.indexOf(part))
  expect(positions).toEqual(positions.toSorted((a, b) => a - b))
  expect(positions[0]).toBeGreaterThan(0)
  expect(page.match(/<img/g)).toHaveLength(6)
})

it('omits the sections for design drawings if none are given', () =>
  expect(renderOverview(taken, [])).not.toMatch(/drawing/i))
