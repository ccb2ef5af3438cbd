/** Captures a class of five phones for `npm run screenshots`: an experiment and the pixel wall. */
import type { Page } from 'playwright-core'
import { appIn } from '#e2e/support/apps'
import type { Camera } from './camera.ts'
import { paint, press, waitForPicture, withClass, type Screens } from './paintingClass.ts'

async function showResult({ teacher, projector }: Screens): Promise<void> {
  await teacher.getByText('You can end the experiment now.').waitFor()
  await press(teacher, 'Back to normal')
  await press(teacher, 'Compare')
  await projector.getByText('The class’s predictions').waitFor()
}

async function captureSplit(camera: Camera, screens: Screens): Promise<void> {
  const { teacher, projector, phones } = screens
  await press(teacher, /^Split the room/)
  await press(teacher, 'Ask the class')
  for (const [i, { page }] of phones.entries()) {
    if (i === 0) await camera.take(page, 'class-question', '.options')
    await press(page, /Neither half/)
  }
  await teacher.evaluate(() => scrollTo(0, 0))
  await camera.take(teacher, 'class-teacher', '.teacher h1')
  await press(teacher, 'Run it now')
  await projector.locator('.halves ol li:not(.all)').nth(3).waitFor()
  await camera.take(projector, 'class-split', '.halves')
  await showResult(screens)
  await camera.take(projector, 'class-result', '.result')
  await press(teacher, 'Done')
}

async function captureWall(camera: Camera, { teacher, projector, phones }: Screens): Promise<void> {
  await press(teacher, 'Show: Pixel wall')
  for (const { page, colour } of phones) await paint(page, colour)
  await waitForPicture(projector)
  await camera.take(projector, 'class-wall', 'iframe')
}

async function captureTrial(camera: Camera, page: Page): Promise<void> {
  const player = (name: string) => appIn(page.getByRole('region', { name, exact: true }))
  await press(page, 'Try: Fair dice')
  for (const name of ['Ada', 'Ben']) await player(name).getByRole('button', { name: 'Commit' }).click()
  await player('Ada').getByRole('button', { name: 'Close the round' }).click()
  await page.getByText('5 final').waitFor()
  await camera.take(page, 'class-trial', 'iframe')
}

export async function captureClass(camera: Camera): Promise<void> {
  if (camera.only?.some(name => name.startsWith('class')) === false) return
  await withClass(async screens => {
    await camera.take(screens.projector, 'class', '.projector h1')
    await captureSplit(camera, screens)
    await captureWall(camera, screens)
    for (const { page } of screens.phones) await page.context().close()
    await captureTrial(camera, await screens.open('/#/apps'))
  })
}
