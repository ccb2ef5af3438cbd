/** Tests what the pages say while the server's disk is full, and that a page imports a server's backup. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, truncateSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { createSmallDisk, hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, FINAL_MS, PHONE } from '../support/classroom.ts'
import { joinTab, serverStatus, waitForStatus } from '../support/node.ts'
import { openPage, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'

const DISK_FULL = /The server’s disk is full/

async function serverOnSmallDisk() {
  const disk = await createSmallDisk(16)
  onTestFinished(() => disk.remove())
  const server = await startServer({ dataDir: disk.path, intervalMs: 500 })
  onTestFinished(() => server.stop())
  return { disk, server }
}

async function newContext(options = {}) {
  const context = await (await sharedBrowser()).newContext(options)
  onTestFinished(() => context.close())
  return context
}

const notice = (page: Page) => page.getByText(DISK_FULL).first()

it.runIf(hasSmallDisks())('a visitor is told that the room waits for the server’s full disk', async () => {
  const { disk, server } = await serverOnSmallDisk()
  const page = await joinTab(await newContext(PHONE), server.url)
  const report = reporter(
    () => [page],
    () => server.output()
  )
  await report('visitor', async () => {
    await waitForStatus(page, 'a final block', ({ finalHeight }) => finalHeight > 0, FINAL_MS)
    disk.fill()
    await notice(page).waitFor({ timeout: FINAL_MS })
    const { finalHeight } = await serverStatus(server.url)
    disk.free()
    await notice(page).waitFor({ state: 'detached', timeout: FINAL_MS })
    await waitForStatus(page, 'new final blocks', now => now.finalHeight > finalHeight + 2, FINAL_MS)
  })
})

it.runIf(hasSmallDisks())('a class is told about the full disk, and its teacher is offered no restart', async () => {
  const { disk, server } = await serverOnSmallDisk()
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const report = reporter(
    () => room.pages,
    () => server.output()
  )
  await report('class', async () => {
    const student = await room.enter('Anna', { phone: true, watches: true })
    await showTab(student)
    disk.fill()
    for (const page of room.pages) await notice(page).waitFor({ timeout: FINAL_MS })
    expect(await room.teacher.getByRole('button', { name: /Force a restart|Start a new chain/ }).count()).toBe(0)
    disk.free()
    for (const page of room.pages) await notice(page).waitFor({ state: 'detached', timeout: FINAL_MS })
  })
})

it('a page imports the node from a backup that is larger than it could hold', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-backup-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [data, file] = [join(folder, 'data'), join(folder, 'node.file')]
  const { height } = await writeOldRoom(data, { visitors: 0 })
  execFileSync(process.execPath, [await programFile('server'), '--data', data, '--export', file])
  // The page does not read the history, so zeros can stand for a year of it.
  truncateSync(file, 1_000_000_000)
  const server = await startServer()
  onTestFinished(() => server.stop())
  const page = await openPage(await newContext(), `${server.url}/#/node`)
  await page.getByRole('button', { name: 'Import a node' }).click()
  await page.getByLabel('The exported file').setInputFiles(file)
  await page.getByRole('button', { name: 'Check and import' }).click()
  await page.getByRole('dialog').getByText(`#${height}`).waitFor()
})
