/** Follows only the next step in a default room, until a block is won by the newcomer's own move. */
import { expect, it, onTestFinished } from 'vitest'
import { audit } from './support/axe'
import { sharedBrowser } from './support/chromium'
import { openPage, showScreen } from './support/page'
import { withReport } from './support/report'
import { startServer } from './support/server'
import { scaleTimeout } from './support/wait'

/** The timeout for one step. The longest is the wait for a turn that needs the ally. */
const STEP_MS = 200_000

it('leads a newcomer to a block that their ally won, and then compares their agents', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await openPage(context, server.url)
  page.setDefaultTimeout(scaleTimeout(STEP_MS))
  const card = page.getByRole('region', { name: 'Next step' })
  async function play(): Promise<void> {
    await page.getByRole('button', { name: 'Take part' }).click()
    for (const name of ['Add bots and vote', 'Open a chaos testnet', /^Approach/])
      await card.getByRole('button', { name }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('button', { name: /^(Propose an alliance|Accept)$/ }).click()
    await dialog.getByText('You are allies.').waitFor()
    await dialog.getByRole('button', { name: 'Close' }).click()

    const sentence = await card.getByText(/^You won block #\d+ because of your ally/).innerText()
    const isOwn = await page.evaluate(
      async height => {
        const [block, mining] = [await window.quorumble!.block(height), await window.quorumble!.mining()]
        return block.ok && block.value.status === 'final' && block.value.proposer === mining?.my_node_id
      },
      Number(/\d+/.exec(sentence)![0])
    )
    expect(isOwn).toBe(true)
    expect(await audit(page, 'a decisive win')).toEqual([])
    await card.getByRole('link', { name: 'See the block' }).click()
    await page.locator('.story', { hasText: sentence }).waitFor()
    await showScreen(page, '#/')
    await card.getByRole('button', { name: 'Next goal' }).click()
    await card.getByRole('link', { name: 'Make a meme' }).waitFor()

    await showScreen(page, '#/agent')
    const results = page.getByRole('region', { name: 'What your agent did' })
    await page.getByRole('button', { name: /^Run.*Meme/ }).click()
    await results.getByRole('row', { name: /^Previous agent [1-9]\d* of \d+/ }).waitFor()
    await results.getByText('too few blocks').waitFor()
    await page.getByRole('button', { name: 'Try my agent' }).click()
    await showScreen(page, '#/')
    await card.waitFor()
    await showScreen(page, '#/agent')
    await page.getByText(/Compared with your previous agent, it wins [\d.]+ more blocks/).waitFor()
    expect(await audit(page, 'two agents')).toEqual([])
  }
  await withReport(
    'first win',
    () => [page],
    () => server.output(),
    play
  )
})
