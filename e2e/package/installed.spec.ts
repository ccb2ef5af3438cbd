/** Installs the package into an empty folder and checks that one command serves a working room or testnet. */
import { copyFile, readdir, writeFile } from 'node:fs/promises'
import { join as path } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { brokenLinks, manualPages } from '#scripts/docs/manual'
import { sharedBrowser } from '../support/chromium.ts'
import { install } from '../support/installed.ts'
import type { Installed, Source } from '../support/installed.ts'
import { firstApplication } from '../support/libraryGuide.ts'
import { join, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { strictTypeErrors } from '../support/strictTypes.ts'
import { scaleTimeout } from '../support/wait.ts'

/** The timeout for the first final blocks, at the default block interval of two seconds. */
const FINAL_MS = 60_000

/**
 * A user's program. A light node allies with a proposer, and the program prints the first final block that the lent
 * ticket wins. That ticket is one of three in a draw, so it practically always wins one of 60.
 */
const ALLIANCE = `
  import { startNode } from 'quorumble'
  const join = process.argv[1]
  const get = async path => (await fetch(join + '/api/' + path)).json()
  const valueOf = result => {
    if (!result.ok) throw new Error(result.message)
    return result.value
  }
  const perform = async (node, intent) => valueOf(await node.waitForTransaction(valueOf(await node.submit(intent)).id))
  const pause = () => new Promise(resolve => setTimeout(resolve, 200))
  setTimeout(() => { throw new Error('No lent ticket has won a block.') }, Number(process.argv[2])).unref()

  const ada = await startNode({ join, name: 'Ada', agent: false })
  const ben = await startNode({ join, name: 'Ben', role: 'light' })
  for (const node of [ada, ben]) while (node.status().registration.registeredAt === null) await pause()
  const terms = { durationBlocks: 5000, supportVote: false, exclusive: false, memeBoost: 0, rewardShare: 0, breakPenalty: 0 }
  await perform(ben, { kind: 'propose-alliance', members: [ada.status().publicKey], purpose: 'blockProduction', label: '', terms })
  let offer
  while (!(offer = (await get('alliances')).items[0]) || ada.status().finalHeight < ben.status().finalHeight) await pause()
  await perform(ada, { kind: 'accept-alliance', alliance: offer.id })

  let block
  for (let height = ada.status().finalHeight; !block?.lender; height++) {
    while ((await get('status')).finalHeight < height) await pause()
    block = await get('blocks/' + height)
  }
  console.log(JSON.stringify(block))
  await Promise.all([ada.stop(), ben.stop()])`
/** The timeout for that program, which allows for its transactions and 60 more blocks. */
const ALLIANCE_MS = 180_000

describe('the installed package', () => {
  const sources: Source[] = ['npm pack', 'git URL', 'Containerfile']
  const installations = new Map<Source, Installed>()
  let packed: Installed

  async function installOnce(source: Source): Promise<Installed> {
    if (!installations.has(source)) installations.set(source, await install(source))
    return installations.get(source)!
  }

  beforeAll(async () => {
    packed = await installOnce('npm pack')
  })
  afterAll(() => Promise.all([...installations.values()].map(each => each.remove())))

  it('has types that pass a strict check', async () => {
    for (const resolution of ['node16', 'bundler'] as const)
      expect(await strictTypeErrors(packed.folder, resolution), resolution).toBe('')
  })

  it('checks a protocol with its command, and with its library from both module formats', async () => {
    await copyFile(new URL('../../public/protocols/exercises/leader.js', import.meta.url), path(packed.folder, 'p.js'))
    const { code, output } = await packed.command('check', 'p.js', '--json')
    expect([code, JSON.parse(output)]).toMatchObject([1, { violation: 'agreement', runs: 1, seed: 1, faults: [] }])
    const use = "checkProtocol(fs.readFileSync('p.js', 'utf8')).then(result => console.log(JSON.stringify(result)))"
    for (const [type, load] of Object.entries({
      module: "import { checkProtocol } from 'quorumble'",
      commonjs: "const { checkProtocol } = require('quorumble')"
    }))
      expect(await packed.node(`--input-type=${type}`, '-e', `${load}; ${use}`)).toEqual({ code: 0, output })
  })

  it.each(['npm pack', 'git URL'] as const)('has a manual whose links all work, via %s', async source => {
    const folder = path((await installOnce(source)).folder, 'node_modules', 'quorumble')
    const pages = manualPages(folder)
    expect(pages).toContain('docs/start.md')
    expect(brokenLinks(folder, pages)).toEqual([])
  })

  it.each(['npm pack', 'git URL'] as const)('writes a starter and plays a match with it, via %s', async source => {
    const installed = await installOnce(source)
    const script = path(installed.home, 'mine.js')
    expect(await installed.command('try', '--new', script)).toMatchObject({ code: 0 })
    expect(await installed.command('try', script)).toMatchObject({
      code: 0,
      output: expect.stringMatching(/forecaster[^]*^mine scores \d\.\d\d/m)
    })
  })

  it.each(['npm pack', 'git URL'] as const)('lets an alliance win a block in a default room, via %s', async source => {
    const installed = await installOnce(source)
    const server = await installed.serve('--data', path(installed.home, 'alliance'))
    onTestFinished(async () => {
      await server.stop()
    })
    const timeout = String(scaleTimeout(ALLIANCE_MS))
    const { code, output } = await installed.node('--input-type=module', '-e', ALLIANCE, server.url, timeout)
    expect(code, output).toBe(0)
    expect(JSON.parse(output)).toMatchObject({ status: 'final', proposerName: 'Ada', lenderName: 'Ben' })
  })

  it.each(sources)(
    'serves a room that survives a restart, and a testnet with an application, when installed via %s',
    async source => {
      const installed = await installOnce(source)
      const context = await (await sharedBrowser()).newContext()
      const pages: Awaited<ReturnType<typeof openPage>>[] = []
      let server: Awaited<ReturnType<typeof installed.serve>> | null = null
      try {
        // The installation must not include build tools, test tools or the page's bundled libraries.
        expect(installed.packages.length).toBeLessThan(20)
        await withReport(
          `installed from ${source}`,
          () => pages,
          () => server?.output() ?? '',
          async () => {
            server = await installed.serve()
            const page = await openPage(context, server.url)
            pages.push(page)
            const { networkId } = await join(page)
            const { finalHeight } = await waitForStatus(page, 'a final block', each => each.finalHeight > 0, FINAL_MS)
            if (source !== 'Containerfile') {
              const shipped = await installed.node('-p', "JSON.stringify(require('quorumble/openapi.json'))")
              const served = await (await fetch(`${server.url}/api/openapi.json`)).json()
              expect(served).toEqual({ ...JSON.parse(shipped.output), openapi: '3.1.0', servers: [{ url: '..' }] })
              const example = 'peer.mjs'
              await copyFile(
                new URL(`../../docs/examples/${example}`, import.meta.url),
                path(installed.folder, example)
              )
              expect(await installed.node(example, server.url)).toMatchObject({
                code: 0,
                output: expect.stringMatching(/^Sent 1\.5 in transaction/m)
              })
              await copyFile(
                new URL('../../docs/examples/light.mjs', import.meta.url),
                path(installed.folder, 'light.mjs')
              )
              expect(await installed.node('light.mjs', server.url)).toMatchObject({
                code: 0,
                output: expect.stringMatching(/^The transfer is final\. The proved balance is \d+ thousandths\.$/m)
              })
            }
            // The server prints its data directory, which belongs to the user and is outside the
            // package.
            const [, data] = /data in (.+)\.$/m.exec(server.output())!
            expect(await readdir(data!)).toContain('node')
            expect(await server.stop()).toBe(0)

            server = await installed.serve()
            const again = (await (await fetch(`${server.url}/api/status`)).json()) as {
              networkId: string
              finalHeight: number
            }
            expect(again.networkId).toBe(networkId)
            expect(again.finalHeight).toBeGreaterThanOrEqual(finalHeight)
            await page.close()
            await server.stop()

            server = await installed.serve('testnet')
            const file = path(installed.folder, 'mine.html')
            await writeFile(file, firstApplication(server.url))
            const application = await context.newPage()
            await application.goto(pathToFileURL(file).href)
            await application.getByRole('button').click()
            await application.getByText(/^1 from /).waitFor({ timeout: FINAL_MS })
          }
        )
        expect(await installed.command('--version')).toMatchObject({
          code: 0,
          output: expect.stringMatching(/^\d+\.\d+\.\d+\n$/)
        })
        expect(await installed.command('--help')).toMatchObject({
          code: 0,
          output: expect.stringContaining('quorumble sim')
        })
        expect(await installed.command('serv')).toMatchObject({
          code: 1,
          output: 'Unknown command "serv". Run "quorumble --help" for the list of commands.\n'
        })
        expect(await installed.command('--prot', '9000')).toMatchObject({
          code: 1,
          output: 'Unknown option \'--prot\'. Did you mean --port? Run "quorumble --help" for the options.\n'
        })
        const sim = await installed.command('sim', '--seeds', '1', '--minutes', '2', '--nodes', '1', '--byzantine', '0')
        expect(sim.output.trim().split('\n').at(-1)).toMatch(/0 violations, 0 stalls/)
      } finally {
        await context.close()
        await server?.stop()
      }
    }
  )
})
