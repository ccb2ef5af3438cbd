/** Runs the guide's first example from the installed package, as a web developer would. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { BUNDLERS, createProject } from '../support/bundlers.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { install } from '../support/installed.ts'
import type { Installed } from '../support/installed.ts'
import { guideExamples } from '../support/libraryGuide.ts'
import { consoleOf, recordConsole } from '../support/page.ts'
import { waitFor } from '../support/wait.ts'

const PAID = /Paid\. The balance is \d+\./
/** The timeout for a registration and a payment. */
const PAY_MS = 60_000

describe('quorumble/browser in the installed package', () => {
  let installed: Installed
  let server: Awaited<ReturnType<Installed['serve']>> | undefined
  let program: string

  beforeAll(async () => {
    installed = await install('npm pack')
    server = await installed.serve('--block-interval', '500')
    program = guideExamples(server.url).program
    await createProject(installed.folder, program)
  })
  afterAll(async () => {
    await server?.stop()
    await installed.remove()
  })

  it.each(Object.keys(BUNDLERS))('pays from a page without configuration under %s', async bundler => {
    const site = await BUNDLERS[bundler]!(installed.folder)
    onTestFinished(() => site.stop())
    const context = await (await sharedBrowser()).newContext()
    onTestFinished(() => context.close())
    const page = await context.newPage()
    recordConsole(page)
    await page.goto(`http://127.0.0.1:${site.port}/`)
    const printed = async () => consoleOf(page).join('\n')
    await waitFor('the payment', printed, text => PAID.test(text), PAY_MS)
  })

  it('pays from Node.js with the same program', async () => {
    await writeFile(join(installed.folder, 'pay.mjs'), program.replace("'quorumble/browser'", "'quorumble'"))
    expect(await installed.node('pay.mjs')).toEqual({ code: 0, output: expect.stringMatching(PAID) as string })
  })

  it.each(["await import('quorumble/browser')", "require('quorumble/browser')"])(
    'changes nothing when a server renders a page with %s, and says where to start the node',
    async load => {
      const script = `(async () => {
        const globals = () => Reflect.ownKeys(globalThis).length
        const before = globals()
        const { startNode } = ${load}
        const added = globals() - before
        await startNode({ join: '' }).catch(error => console.log(added, error.code))
      })()`
      expect(await installed.node('--no-warnings', '-e', script)).toEqual({ code: 0, output: '0 no-browser\n' })
    }
  )
})
