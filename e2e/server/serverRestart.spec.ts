/** Checks what a browser sees of a server that restarts, or that cannot write to its data folder. */
import { execFileSync } from 'node:child_process'
import { mkdir, open, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom } from '../support/classroom.ts'
import { startServer } from '../support/server.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

/** Enough for a server to start, or for a browser to reconnect and receive a block. */
const WAIT_MS = 30_000

it('an EventSource that reconnects while the server starts receives every block once', async ({ skip }) => {
  skip(
    process.platform === 'win32',
    'Windows cannot put a named pipe in a folder, which this test needs to delay the start.'
  )
  const server = await startServer({ intervalMs: 500 })
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(`${server.url}/licences.txt`)
  const received = await page.evaluateHandle(() => {
    const heights: number[] = []
    new EventSource('/api/blocks/stream?from=1').onmessage = ({ data }: MessageEvent<string>) =>
      heights.push((JSON.parse(data) as { height: number }).height)
    return heights
  })
  const moreBlocksThan = (count: number) =>
    waitFor(
      `block ${count + 1}`,
      () => received.jsonValue(),
      ({ length }) => length > count,
      WAIT_MS
    )
  await moreBlocksThan(0)
  await server.kill('SIGTERM')

  // A named pipe in place of the teacher's file holds the server in its start-up.
  const teacherFile = join(server.dataDir, 'teacher')
  const secret = await readFile(teacherFile)
  await rm(teacherFile)
  execFileSync('mkfifo', [teacherFile])
  const starting = startServer({ port: server.port, dataDir: server.dataDir })
  onTestFinished(async () => (await starting).stop())
  await page.waitForResponse(/stream/, { timeout: scaleTimeout(WAIT_MS) })
  const { length: before } = await received.jsonValue()
  // The server reads the file twice, so the real one must be back before the pipe lets it continue.
  const pipe = await open(teacherFile, 'w')
  await rm(teacherFile)
  await writeFile(teacherFile, secret)
  await pipe.writeFile(secret)
  await pipe.close()
  await starting

  const heights = await moreBlocksThan(before)
  expect(heights).toEqual(heights.map((_, i) => i + 1))
})

it('the teacher and the operator are told for as long as the class cannot be saved', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  // Permissions would not stop a test that runs as root.
  const obstacle = join(server.dataDir, 'class.json.new')
  await mkdir(obstacle)
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const warning = room.teacher.getByRole('alert').filter({ hasText: 'The class cannot be saved' })
  await warning.waitFor()
  expect(server.output()).toContain('class.json: The class cannot be saved')
  await rm(obstacle, { recursive: true })
  await warning.waitFor({ state: 'detached' })
})
