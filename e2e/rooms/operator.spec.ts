/** Tests the operator's screen. */
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { visitAlone } from '../support/browserContexts.ts'
import { FINAL_MS, press } from '../support/classroom.ts'
import { openPage } from '../support/page.ts'
import { operatorUrlOf, shownValue, submitRoomForm } from '../support/roomScreens.ts'
import type { RoomLinks } from '../support/roomScreens.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const rowOf = (operator: Page, title: string) => operator.getByRole('row', { name: title })
const titlesOn = (operator: Page) => operator.locator('tbody bdi').allInnerTexts()
const folderOf = ({ dataDir }: RunningServer, { url }: RoomLinks) => join(dataDir, 'rooms', url.split('/').at(-2)!)

async function statusOf({ url }: RoomLinks): Promise<{ networkId: string; finalHeight: number }> {
  return (await fetch(`${url}api/status`)).json() as Promise<{ networkId: string; finalHeight: number }>
}

async function makeRoom(operator: Page, title: string): Promise<RoomLinks> {
  await operator.getByRole('link', { name: 'Make a room' }).click()
  const links = await submitRoomForm(operator, title)
  await operator.getByRole('link', { name: 'All rooms' }).click()
  return links
}

describe('the operator’s screen', () => {
  let server: RunningServer
  beforeAll(async () => (server = await startServer()))
  afterAll(() => server?.stop())
  const openOperator = async () => visitAlone(await operatorUrlOf(server))

  it('keeps its secret out of the address, and only for the tab', async () => {
    const operator = await openOperator()
    await operator.getByText('The server has only its main room so far.').waitFor()
    expect(operator.url()).toBe(`${server.url}/#/rooms/operator`)
    await operator.reload()
    await rowOf(operator, 'Main room').waitFor()

    const otherTab = await openPage(operator.context(), operator.url())
    await otherTab.getByText('This screen needs the operator’s link').waitFor()
    await otherTab.goto(`${operator.url()}=wrong`)
    await otherTab.getByText('The server does not accept this operator’s link.').waitFor()
    await otherTab.getByText('quorumble --operator-url').waitFor()
  })

  it('follows a room’s state and people, also after the network has been down', async () => {
    const operator = await openOperator()
    const { url } = await makeRoom(operator, 'Networks')
    await rowOf(operator, 'Networks').getByText('Not used here yet').waitFor()
    expect(await audit(operator, 'the list')).toEqual([])

    await operator.context().setOffline(true)
    await operator.getByText('This list may be out of date').waitFor()
    await press(await visitAlone(url), 'Take part')
    await operator.context().setOffline(false)
    await rowOf(operator, 'Networks').getByText('1 node online').waitFor()
    expect(await rowOf(operator, 'Networks').innerText()).toMatch(/Awake.*\d [kM]B.*Just now/s)
    expect(await operator.getByRole('alert').count()).toBe(0)
  })

  it('replaces an owner’s link', async () => {
    const operator = await openOperator()
    const { ownerUrl } = await makeRoom(operator, 'Lost link')
    await press(operator, 'Manage Lost link')
    await press(operator, 'New owner’s link…')
    await press(operator, 'Replace the link')
    const newUrl = await shownValue(operator, 'New owner’s link')
    expect(await audit(operator, 'a room’s dialog')).toEqual([])

    await (await visitAlone(newUrl)).getByRole('link', { name: 'Projector view' }).waitFor()
    await (
      await visitAlone(ownerUrl)
    )
      .getByRole('status')
      .getByText(/teacher’s address|owner’s link/)
      .waitFor()
  })

  it('deletes any room but the main one', async () => {
    const operator = await openOperator()
    const { url } = await makeRoom(operator, 'Old course')
    await press(operator, 'Manage Main room')
    await operator.getByRole('dialog').waitFor()
    expect(await operator.getByRole('button', { name: 'Delete the room…' }).count()).toBe(0)
    await press(operator, 'Close')

    await press(operator, 'Manage Old course')
    await press(operator, 'Delete the room…')
    await press(operator, 'Delete permanently')
    await operator.getByText('The room has been deleted.').waitFor()
    expect(await titlesOn(operator)).not.toContain('Old course')
    expect((await fetch(`${url}api/room`)).status).toBe(404)
  })

  it('downloads a backup, and stays open', async () => {
    const operator = await openOperator()
    await makeRoom(operator, 'Databases')
    await press(operator, 'Manage Databases')
    const [file] = await Promise.all([operator.waitForEvent('download'), press(operator, 'Download a backup')])
    expect(file.suggestedFilename()).toMatch(/^Databases-.*\.node$/)
    expect((await readFile(await file.path())).length).toBeGreaterThan(0)
    await operator.getByText('The download has started.').waitFor()
  })

  it('has the token with which the metrics name every room', async () => {
    const operator = await openOperator()
    await makeRoom(operator, 'Watched')
    await operator.getByText('Monitoring').click()
    const headers = { authorization: `Bearer ${await shownValue(operator, 'Metrics token')}` }
    expect(await (await fetch(`${server.url}/metrics`, { headers })).text()).toContain('room="watched-')
  })

  it('draws a page of a thousand rooms, and searches and sorts all of them', async () => {
    const operator = await openOperator()
    await operator.route('**/api/rooms', async route => {
      const listing = (await (await route.fetch()).json()) as { rooms: object[] }
      const like = { ...listing.rooms[0], connected: 0 }
      const rooms = Array.from({ length: 1000 }, (_, n) => ({
        ...like,
        name: `course-${n}-abcdefgh`,
        title: n === 500 ? 'Théorie des jeux' : `Course ${n}`,
        bytes: 1000 - n,
        usedAt: n
      }))
      await route.fulfill({ json: { ...listing, rooms } })
    })
    await operator.getByText('20 of 1000 rooms').waitFor()
    expect((await titlesOn(operator)).slice(0, 2)).toEqual(['Course 999', 'Course 998'])
    await press(operator, 'Show more')
    expect(await titlesOn(operator)).toHaveLength(40)
    await operator.getByLabel('Sort by').selectOption('Size')
    expect((await titlesOn(operator)).slice(0, 2)).toEqual(['Course 0', 'Course 1'])

    for (const typed of ['theorie', `${server.url}/r/course-500-abcdefgh/#/`]) {
      await operator.getByLabel('Search').fill(typed)
      expect(await titlesOn(operator)).toEqual(['Théorie des jeux'])
    }
    await operator.getByLabel('Search').fill('astronomy')
    await operator.getByText('No room matches.').waitFor()
    await operator.unrouteAll({ behavior: 'ignoreErrors' })
  })
})

it('shows a damaged room’s problem, and lets the operator or the owner choose how a restored room continues', async () => {
  const machines = await mkdtemp(join(tmpdir(), 'quorumble-machines-'))
  onTestFinished(() => rm(machines, { recursive: true, force: true }))
  const on = (machine: string) => ({ env: { XDG_STATE_HOME: join(machines, machine) } })
  await using first = await startServer(on('first'))
  const operator = await visitAlone(await operatorUrlOf(first))
  const rooms: Record<string, RoomLinks & { networkId: string }> = {}
  for (const title of ['Restart', 'Fresh', 'Owned', 'Broken', 'Remaining']) {
    const links = await makeRoom(operator, title)
    const readStatus = () => statusOf(links)
    const { networkId } = await waitFor(`a final block in ${title}`, readStatus, each => each.finalHeight > 0, FINAL_MS)
    rooms[title] = { ...links, networkId }
  }
  const { Broken: broken, Fresh: fresh, Owned: owned, Remaining: remaining, Restart: restart } = rooms
  await first.kill('SIGTERM')
  await writeFile(join(folderOf(first, broken!), 'room.json'), '{')
  const copy = join(machines, 'copy')
  await cp(first.dataDir, copy, { recursive: true })
  await using _second = await startServer({ port: first.port, dataDir: copy, ...on('second') })
  await rowOf(operator, 'broken-').getByText('Damaged', { exact: true }).waitFor()
  expect(await rowOf(operator, 'broken-').innerText()).toContain('room.json')

  for (const [title, open, confirm] of [
    ['Restart', 'Force a restart…', 'Force the restart'],
    ['Fresh', 'Start a new chain…', 'Start the new chain']
  ] as const) {
    await rowOf(operator, title).getByText('Restored').waitFor()
    await press(operator, `Manage ${title}`)
    await press(operator, open)
    await press(operator, confirm)
    await operator.getByText('The room continues.').waitFor()
    await press(operator, 'Close')
    await rowOf(operator, title).getByText('Awake').waitFor()
  }
  expect((await statusOf(restart!)).networkId).toBe(restart!.networkId)
  expect((await statusOf(fresh!)).networkId).not.toBe(fresh!.networkId)

  // The owner's command is cut before the server and then after it, and must still start only one chain.
  const owner = await visitAlone(owned!.ownerUrl)
  const chains: string[] = []
  await owner.route('**/api/class', async route => {
    if (!route.request().postData()?.includes('"next"')) return route.continue()
    const response = chains.length === 0 ? null : await route.fetch()
    chains.push((await statusOf(owned!)).networkId)
    return response !== null && chains.length === 3 ? route.fulfill({ response }) : route.abort('connectionreset')
  })
  await press(owner, 'Start a new chain…')
  await press(owner, 'Start the new chain')
  await waitFor(
    'three attempts',
    () => chains.length,
    count => count === 3,
    FINAL_MS
  )
  await owner.getByText('The room is paused.').waitFor({ state: 'detached' })
  expect([chains[0] === chains[1], chains[1] === chains[2]]).toEqual([false, true])

  // The main room and one other are left.
  await operator.bringToFront()
  await operator.getByText('2 rooms have been restored').waitFor()
  await press(operator, 'Force a restart of all of them…')
  await press(operator, 'Force the restarts')
  for (const title of ['Main room', 'Remaining']) await rowOf(operator, title).getByText('Awake').waitFor()
  const { finalHeight } = await statusOf(remaining!)
  const readStatus = () => statusOf(remaining!)
  expect(await waitFor('a final block', readStatus, each => each.finalHeight > finalHeight, FINAL_MS)).toMatchObject({
    networkId: remaining!.networkId
  })
})
