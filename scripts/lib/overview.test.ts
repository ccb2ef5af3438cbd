import { expect, it } from 'vitest'
import { overview } from './overview'

const taken = ['room-dark.png', 'room-phone-dark.png', 'why-won-light.png']

it('groups screenshots by state and shows each drawing next to the matching states', () => {
  const page = overview(taken, ['/drawn/room-phone.png', '/drawn/why-waiting "1".png', '/drawn/wall.png'])
  const order = ['<h2>room<', 'src="room-dark.png', 'src="room-phone-dark.png', 'src="file:///drawn/room-phone.png', '<h2>why-won<', 'src="why-won-light.png']
  const places = [...order, 'src="file:///drawn/why-waiting%20%221%22.png', 'without a screenshot', 'src="file:///drawn/wall.png'].map(part => page.indexOf(part))
  expect(places).toEqual(places.toSorted((a, b) => a - b))
  expect(places[0]).toBeGreaterThan(0)
  expect(page.match(/<img/g)).toHaveLength(6)
})

it('omits the drawing sections if there are no drawings', () => expect(overview(taken, [])).not.toMatch(/drawing/i))
