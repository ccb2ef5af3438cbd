/** Checks the Live screen on the smallest phone. */
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { PHONE } from '../support/classroom.ts'
import { openPage } from '../support/page.ts'
import { startServer } from '../support/server.ts'

/** Runs in the page. Returns whether the element's centre is in the viewport, with nothing on top of it. */
function isInSight(element: Element): boolean {
  const { x, y, width, height } = element.getBoundingClientRect()
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
}

/** Runs in the page. Returns the labels of the ring's nodes that overlap another node's face. */
function labelsOverFaces(): string[] {
  const faces = [...document.querySelectorAll('.ring li button')]
  const overlap = (a: DOMRect, b: DOMRect) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
  const labels = [...document.querySelectorAll('.ring li :is(.name, .kind)')].filter(label =>
    faces.some(
      face =>
        face.parentElement !== label.parentElement &&
        overlap(label.getBoundingClientRect(), face.getBoundingClientRect())
    )
  )
  return labels.map(({ textContent }) => textContent)
}

it('shows “Take part” without scrolling at 320 × 568, and no label covers a face', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext({ ...PHONE, viewport: { width: 320, height: 568 } })
  onTestFinished(() => context.close())
  const page = await openPage(context, server.url)
  const takePart = page.getByRole('button', { name: 'Take part', exact: true })
  await page.locator('.ring li').nth(4).waitFor()
  expect(await takePart.evaluate(isInSight)).toBe(true)

  await takePart.click()
  await page.getByRole('button', { name: 'Add bots and vote' }).click()
  await page
    .getByRole('button', { name: /, bot$/ })
    .nth(1)
    .waitFor()
  await expect.poll(() => page.evaluate(labelsOverFaces)).toEqual([])
})
