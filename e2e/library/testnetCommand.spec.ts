/** Joins a browser tab to the validators that `npm start -- testnet` runs. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { hashAt, joinTab, serverStatus, status, waitForStatus } from '../support/node.ts'
import { showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { probePort, startServer } from '../support/server.ts'
import { scaleBlockInterval, waitFor } from '../support/wait.ts'

/** The timeout for a tab to catch up, or for a transaction to become final. */
const FINAL_MS = 20_000

interface Account {
  name: string
  publicKey: string
  key: string
}

describe('the testnet command', () => {
  it('serves a tab that follows the chain and spends from a funded account', async () => {
    const port = await probePort(0)
    const args = `testnet --json --port ${port} --balance 9000 --block-interval ${scaleBlockInterval(200)}`.split(' ')
    const server = await startServer({ by: 'npm start', port, args })
    onTestFinished(() => server.stop())
    const context = await (await sharedBrowser()).newContext()
    onTestFinished(() => context.close())

    const follow = async () => {
      const line = await waitFor('the JSON line', async () => /^\{.*\n/m.exec(server.output())?.[0], Boolean, FINAL_MS)
      const [alice, bob] = (JSON.parse(line!) as { accounts: [Account, Account] }).accounts
      const page = await joinTab(context, server.url)
      const joined = await serverStatus(server.url)
      await waitForStatus(page, 'new final blocks', each => each.finalHeight > joined.finalHeight + 3, FINAL_MS)
      expect(await hashAt(page, joined.finalHeight)).toBe(joined.finalHash)
      expect(await status(page)).toMatchObject({ validator: false, quorum: { validators: 4 } })

      await showScreen(page, '#/node')
      await page.getByRole('button', { name: 'Use another key' }).click()
      const dialog = page.getByRole('dialog')
      await dialog.getByLabel('Key text').fill(alice.key)
      await dialog.getByRole('button', { name: 'Continue' }).click()
      await dialog.getByRole('button', { name: 'Replace the key' }).click()
      const isReady = (each: Awaited<ReturnType<typeof status>>) =>
        each.name === alice.name && each.peers.length > 0 && each.finalHeight > joined.finalHeight
      await waitForStatus(page, 'the imported account', isReady, FINAL_MS)
      const sent = await page.evaluate(
        intent => (window.quorumble as unknown as { submit(intent: object): Promise<object> }).submit(intent),
        { kind: 'transfer', to: bob.publicKey, amount: '500' }
      )
      expect(sent).toMatchObject({ ok: true })
      const balance = async () => {
        const response = await fetch(`${server.url}/api/agents/${bob.publicKey}`)
        return ((await response.json()) as { balance: string }).balance
      }
      await waitFor('the transfer to become final', balance, each => each === '9500', FINAL_MS)
    }
    await withReport(
      'testnet command',
      () => context.pages(),
      () => server.output(),
      follow
    )
  })
})
