/** Records the README's animation: a class paints through a split, and ends with one picture on every screen. */
import { writeFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { encodeAnimation } from './animation.ts'
import { paint, press, waitForDots, waitForPicture, withClass, type Screens } from './paintingClass.ts'

const PROJECTOR = { width: 1280, height: 800 }
const PHONE = { width: 390, height: 664 }
/** A frame has the projector beside two phones, below a caption. */
const FRAME = { width: 1280, height: 470 }
/** How long a reader gets for each frame's caption. */
const FRAME_MS = 3500
/** An application's frame is painted some time after its elements have changed. */
const PAINT_MS = 1500
const QUALITY = 0.8
/** The README should load quickly. */
const MAX_BYTES = 400 * 1024

const STYLE = `
  body { margin: 0; padding: 0 16px; background: #22252f; color: #fff; font: 600 22px/60px system-ui, sans-serif }
  div { display: flex; justify-content: space-between }
  img { height: 394px; border-radius: 6px }
  img + img { box-sizing: border-box; border: 5px solid #000; border-radius: 18px; outline: 1px solid #667 }`

/** Puts what the screens show now into one picture, in base64. */
async function frameOf(canvas: Page, caption: string, screens: Page[]): Promise<string> {
  await canvas.waitForTimeout(PAINT_MS)
  const shots = await Promise.all(screens.map(page => page.screenshot({ animations: 'disabled' })))
  const images = shots.map(png => `<img src="data:image/png;base64,${png.toString('base64')}">`)
  await canvas.setContent(`<style>${STYLE}</style>${caption}<div>${images.join('')}</div>`)
  return (await canvas.screenshot()).toString('base64')
}

async function record({ teacher, projector, phones }: Screens): Promise<Buffer> {
  const canvas = await projector.context().newPage()
  await canvas.setViewportSize(FRAME)
  await projector.setViewportSize(PROJECTOR)
  for (const { page } of phones) await page.setViewportSize(PHONE)
  // The ground and the sun are painted before the split. The phones of the roof and the walls are in the picture.
  const isEarly = ({ colour }: { colour: string }) => ['Green', 'Orange'].includes(colour)
  const shown = [projector, ...phones.slice(0, 2).map(({ page }) => page)]
  const frames: string[] = []
  const take = async (caption: string) => frames.push(await frameOf(canvas, caption, shown))

  await press(teacher, 'Show: Pixel wall')
  for (const { page, colour } of phones.filter(isEarly)) await paint(page, colour)
  for (const page of shown)
    await waitForPicture(
      page,
      phones.filter(isEarly).map(({ colour }) => colour)
    )
  await take('1. The students’ phones are the network. They vote on blocks, and paint one wall.')

  await press(teacher, /^Split the room/)
  await press(teacher, 'Ask the class')
  for (const { page } of phones) await page.getByRole('button', { name: /Neither half/ }).waitFor()
  await take('2. The teacher is about to split the network. Everyone predicts what will happen.')
  for (const { page } of phones) await press(page, /Neither half/)
  await press(teacher, 'Run it now')
  await projector.locator('.halves').waitFor()
  await Promise.all(phones.filter(phone => !isEarly(phone)).map(({ page, colour }) => paint(page, colour)))
  await waitForDots(
    projector,
    phones.filter(phone => !isEarly(phone)).map(({ colour }) => colour)
  )
  await teacher.getByText('You can end the experiment now.').waitFor()
  await take('3. Neither half has a quorum. New pixels wait as dots, and each half has its own wall.')

  await press(teacher, 'Back to normal')
  await projector.locator('.halves').waitFor({ state: 'detached' })
  for (const page of shown) await waitForPicture(page)
  await take('4. Reconnected, the phones agree on one order, and every screen has the same picture.')
  const shots = frames.map(png => ({ png, durationMs: FRAME_MS }))
  return (await encodeAnimation(canvas, shots, QUALITY)).webp
}

export const recordClassAnimation = (file: string): Promise<void> =>
  withClass(async screens => {
    const webp = await record(screens)
    if (webp.length > MAX_BYTES) throw new Error(`${file} would be ${webp.length} bytes, which exceeds ${MAX_BYTES}.`)
    await writeFile(file, webp)
    console.log(`${file}  ${Math.ceil(webp.length / 1024)} kB`)
  })
