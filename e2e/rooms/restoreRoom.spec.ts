/** Moves a room from one server to another, without a shell. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { visitAlone } from '../support/browserContexts.ts'
import { FINAL_MS, press } from '../support/classroom.ts'
import { openPage } from '../support/page.ts'
import { operatorUrlOf, shownValue, submitRoomForm } from '../support/roomScreens.ts'
import { FAST_INTERVAL_MS, startServer, type RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

let first: RunningServer
let second: RunningServer
beforeAll(async () => {
  first = await startServer({ intervalMs: FAST_INTERVAL_MS })
  second = await startServer({ intervalMs: FAST_INTERVAL_MS })
})
afterAll(() => Promise.all([first?.stop(), second?.stop()]))

it('restores an owner’s encrypted backup under the room’s old name, and only once', async () => {
  const maker = await visitAlone(await operatorUrlOf(first))
  await maker.getByRole('link', { name: 'Make a room' }).click()
  const { ownerUrl, url } = await submitRoomForm(maker, 'Systems <b>101</b>')
  const headers = { 'x-quorumble-credential': ownerUrl.split('=').at(-1)! }
  const body = JSON.stringify({ kind: 'download', passphrase: 'the owner’s words' })
  const { path } = (await (await fetch(`${url}api/room`, { method: 'POST', headers, body })).json()) as { path: string }
  const buffer = Buffer.from(await (await fetch(`${first.url}/${path}`)).arrayBuffer())
  const backup = { name: 'room.node', mimeType: 'application/octet-stream', buffer }

  const operator = await visitAlone(await operatorUrlOf(second))
  await operator.setViewportSize({ width: 375, height: 740 })
  await operator.getByText('Restore a room').click()
  await operator.getByLabel('Backup file').setInputFiles(backup)
  await press(operator, 'Restore the room')
  await operator.getByRole('alert').filter({ hasText: 'This backup is encrypted' }).waitFor()
  await operator.getByLabel('Passphrase').fill('the owner’s words')
  await press(operator, 'Restore the room')
  const link = await shownValue(operator, 'Owner’s link of the restored room')
  const address = url.replace(first.url, second.url)
  expect(link.split('#')[0]).toBe(address)
  await operator.getByRole('status').filter({ hasText: 'Systems <b>101</b>' }).waitFor()
  expect(await audit(operator, 'a restored room')).toEqual([])
  expect(await operator.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(375)

  await press(operator, 'Choose how it continues')
  await press(operator, 'Force a restart…')
  await press(operator, 'Force the restart')
  const status = async () => (await (await fetch(`${address}api/status`)).json()) as { finalHeight?: number }
  await waitFor('a final block', status, ({ finalHeight = 0 }) => finalHeight > 0, FINAL_MS)
  await operator.keyboard.press('Escape')

  await operator.getByLabel('Backup file').setInputFiles(backup)
  await operator.getByLabel('Passphrase').fill('the owner’s words')
  await press(operator, 'Restore the room')
  await operator.getByRole('alert').filter({ hasText: 'This server already has this room' }).waitFor()
  const owner = await openPage(operator.context(), link)
  await owner.getByRole('link', { name: 'Projector view' }).waitFor()
})
