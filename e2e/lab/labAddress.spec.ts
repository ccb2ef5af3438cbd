/** Tests that the lab keeps its address up to date without exceeding a browser's limit. */
import { describe, expect, it } from 'vitest'
import { useLab } from '../support/labControls.ts'

/** Safari throws if a page calls `history.replaceState` more than 100 times in 30 seconds. */
const SAFARI_MS_PER_WRITE = 300
/** The number of positions through which the slider is dragged. */
const DRAG_STEPS = 40

describe('the lab’s address', () => {
  const { visit, report } = useLab()

  it.each(['#/lab', '#/lab/longest-chain', '#/lab/double-spend'])(
    'follows a dragged slider at a rate that Safari allows: %s',
    hash =>
      report(`the address of ${hash}`, async () => {
        const { page } = await visit(hash, 'by keyboard')
        const slider = page.getByRole('slider', { name: 'Time' })
        await slider.scrollIntoViewIfNeeded()
        const counts = await page.evaluateHandle(() => {
          const seen = { inputs: 0, writes: 0, since: performance.now() }
          const replaceState = history.replaceState.bind(history)
          history.replaceState = (...parameters) => {
            seen.writes++
            replaceState(...parameters)
          }
          addEventListener('input', () => seen.inputs++, true)
          return seen
        })
        const before = page.url()
        const { x, y, width, height } = (await slider.boundingBox())!
        await page.mouse.move(x + 0.1 * width, y + height / 2)
        await page.mouse.down()
        await page.mouse.move(x + 0.7 * width, y + height / 2, { steps: DRAG_STEPS })
        await page.mouse.up()
        await page.waitForURL(({ href }) => href !== before && /[?&]t=[1-9]/.test(href))
        const { inputs, writes, ms } = await counts.evaluate(seen => ({ ...seen, ms: performance.now() - seen.since }))
        expect(inputs).toBeGreaterThan(1)
        expect(writes).toBeGreaterThan(0)
        expect(writes).toBeLessThanOrEqual(1 + ms / SAFARI_MS_PER_WRITE)
      })
  )
})
