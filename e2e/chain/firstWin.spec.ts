/** Follows only the next step until a block is won by the newcomer's own move. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage, showScreen } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import { scaleTimeout } from '../support/wait.ts'

/** The timeout for one step. The longest is the wait for a turn that needs the ally. */
const STEP_MS = 200_000

/** Opens a new room as a newcomer, who takes part and then plays. */
async function playAsNewcomer(args: string[], play: (page: Page) => Promise<void>): Promise<void> {
  const server = await startServer({ args })
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await openPage(context, server.url)
  page.setDefaultTimeout(scaleTimeout(STEP_MS))
  await page.getByRole('button', { name: 'Take part' }).click()
  await withReport(
    'first win',
    () => [page],
    () => server.output(),
    () => play(page)
  )
}

const nextStep = (page: Page) => page.getByRole('region', { name: 'Next step' })

/** Whether the block that a sentence names is final, and was proposed by the page's node. */
const isOwnFinalBlock = (page: Page, sentence: string): Promise<boolean> =>
  page.evaluate(
    async height => {
      const [block, mining] = [await window.quorumble!.block(height), await window.quorumble!.mining()]
      return block.ok && block.value.status === 'final' && block.value.proposer === mining?.my_node_id
    },
    Number(/\d+/.exec(sentence)![0])
  )

it('leads a newcomer in the default room to a block that an ally’s ticket won', () =>
  playAsNewcomer([], async page => {
    const card = nextStep(page)
    await card.getByRole('button', { name: 'Add bots and vote' }).click()
    await card.getByRole('link', { name: 'Find an ally' }).click()
    // A bot may make its own offer first.
    await page
      .getByRole('button', { name: /^(Propose to|Accept$)/ })
      .first()
      .click()
    await page.locator('[data-alliance][data-status="active"]').first().waitFor()
    await showScreen(page, '#/')
    const sentence = await card.getByText(/^You won #\d+ with .+ ticket/).innerText()
    expect(await isOwnFinalBlock(page, sentence)).toBe(true)
    expect(await audit(page, 'a win with a lent ticket')).toEqual([])
    await card.getByRole('button', { name: 'Next goal' }).click()
    await card.getByRole('link', { name: 'Make a meme' }).waitFor()

    await showScreen(page, '#/agent')
    await page.getByRole('button', { name: 'Run the match' }).click()
    await page
      .getByRole('group', { name: 'Your score' })
      .getByText(/^Next to beat/)
      .waitFor()
  }))

it('leads a newcomer in a room without backing to a block that their ally won, and then compares their agents', () =>
  playAsNewcomer(['--family', 'midnight'], async page => {
    const card = nextStep(page)
    for (const name of ['Add bots and vote', 'Open a chaos testnet', /^Approach/])
      await card.getByRole('button', { name }).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('button', { name: /^(Propose an alliance|Accept)$/ }).click()
    await dialog.getByText('You are allies.').waitFor()
    await dialog.getByRole('button', { name: 'Close' }).click()

    const sentence = await card.getByText(/^You won block #\d+ because of your ally/).innerText()
    expect(await isOwnFinalBlock(page, sentence)).toBe(true)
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
  }))
