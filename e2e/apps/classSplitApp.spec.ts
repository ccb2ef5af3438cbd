/** Tests the projector's copy of an application for each half of a split room, with two phones and four simulated students. */
import type { FrameLocator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { appIn } from '../support/apps.ts'
import { auditView } from '../support/axe.ts'
import { Classroom, FINAL_MS, PHONE, press, VOTES_MS } from '../support/classroom.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitForResult } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const SIZE = 24
const SIMULATED = 4

let server: RunningServer
let room: Classroom
let anna: Page
let ben: Page

const command = (order?: object) => room.teach(order)

async function waitForAllVotes(): Promise<void> {
  const countVoters = async () => (await command()).board!.pupils.filter(({ votes }) => votes).length
  await waitFor('a vote for every student', countVoters, count => count === 2 + SIMULATED, VOTES_MS)
}

/** Splits the room so that Anna and this many simulated students are in one half, and Ben is in the other. */
async function split(withAnna: number): Promise<{ annas: FrameLocator; bens: FrameLocator }> {
  const { pupils } = (await command()).board!
  const simulated = pupils.filter(({ isSimulated }) => isSimulated).slice(0, withAnna)
  const left = [pupils.find(({ name }) => name === 'Anna')!, ...simulated]
  await command({ kind: 'begin', name: 'split', who: left.map(({ publicKey }) => publicKey) })
  await anna
    .getByText(/^Left half/)
    .first()
    .waitFor()
  await ben
    .getByText(/^Right half/)
    .first()
    .waitFor()
  const half = (i: number) => appIn(room.projector.locator('.halves section').nth(i))
  return { annas: half(0), bens: half(1) }
}

async function paint(phone: Page, pixel: number): Promise<void> {
  const wall = appIn(phone).locator('#wall')
  await appIn(phone).getByRole('radio', { name: 'Red' }).check()
  const pixelWidth = (await wall.boundingBox())!.width / SIZE
  const [column, row] = [pixel % SIZE, Math.floor(pixel / SIZE)]
  await wall.tap({ position: { x: (column + 0.5) * pixelWidth, y: (row + 0.5) * pixelWidth } })
}

async function expectWall(app: FrameLocator, expected: { squares: number[]; dots: number[] }): Promise<void> {
  const read = () =>
    app.locator('#wall div').evaluateAll(pixels => ({
      squares: pixels.flatMap((pixel, i) => (pixel.style.backgroundColor.startsWith('rgb') ? i : [])),
      dots: pixels.flatMap((pixel, i) => (pixel.classList.contains('pending') ? i : []))
    }))
  const text = JSON.stringify(expected)
  await waitFor(`the wall ${text}`, read, wall => JSON.stringify(wall) === text, VOTES_MS)
}

async function expectOneWall(squares: number[]): Promise<void> {
  await room.projector.locator('.halves').waitFor({ state: 'detached' })
  for (const page of [room.projector, anna, ben]) await expectWall(appIn(page), { squares, dots: [] })
  await appIn(room.projector).locator('#wall').waitFor({ state: 'visible' })
}

beforeAll(async () => {
  server = await startServer()
  room = await Classroom.open(server)
  async function join(name: string): Promise<Page> {
    const phone = await room.visit(await room.link(), PHONE)
    await phone.getByLabel('Your name, shown to the class').fill(name)
    await press(phone, `Join as ${name}`)
    return phone
  }
  anna = await join('Anna')
  ben = await join('Ben')
  await command({ kind: 'simulate', count: SIMULATED })
  await waitForAllVotes()
  await room.teacher.getByRole('button', { name: 'Show: Pixel wall' }).click()
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})

it('shows each half’s waiting strokes on its own wall, and then one wall that stays after Done', async () => {
  await paint(anna, 50)
  await expectOneWall([50])
  const { annas, bens } = await split(2)
  await paint(anna, 100)
  await paint(anna, 101)
  await paint(ben, 200)
  await expectWall(annas, { squares: [50], dots: [100, 101] })
  await expectWall(bens, { squares: [50], dots: [200] })
  await room.waitForProjector('the counts', /2 actions wait[^]*1 action waits/, FINAL_MS)
  expect(await auditView(room.projector, 'projector, two walls')).toEqual([])

  await waitForResult(room.teacher)
  await room.teacher.getByRole('button', { name: 'Back to normal' }).click()
  await expectOneWall([50, 100, 101, 200])
  await room.teacher.getByRole('button', { name: 'Done' }).click()
  await room.projector.getByRole('heading', { name: 'Pixel wall', level: 1 }).waitFor()
  await expectOneWall([50, 100, 101, 200])
})

it('shows the strokes of a half with a quorum as final on that half’s wall only', async () => {
  await waitForAllVotes()
  const { annas, bens } = await split(SIMULATED)
  // A block from the split's first moment can still reach both halves.
  await waitForResult(room.teacher)
  await paint(anna, 300)
  await paint(ben, 400)
  await expectWall(annas, { squares: [50, 100, 101, 200, 300], dots: [] })
  await expectWall(bens, { squares: [50, 100, 101, 200], dots: [400] })
  await command({ kind: 'normal' })
  await expectOneWall([50, 100, 101, 200, 300, 400])
})
