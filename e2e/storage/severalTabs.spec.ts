/**
 * Tests that tabs of one browser do not overwrite each other's data, and that each keeps its
 * identity across a reload.
 */
import { describe, expect, it } from 'vitest'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { waitFor } from '../support/wait.ts'
import { withoutServer } from '../support/withoutServer.ts'

const SOON_MS = 20_000
const BACK_MS = 60_000

describe('tabs of one browser', () => {
  const visit = withoutServer()

  it('keep their identities when they reload together, even if a tab without an identity has just changed the theme setting', () =>
    visit('settings and identities', async ({ url, context, pages }) => {
      const watching = await openPage(context, url)
      const nodes = [await joinTab(context, url), await joinTab(context, url, 'unseen')]
      pages.push(watching, ...nodes)
      const agents = await Promise.all(nodes.map(async node => (await status(node)).agentId))
      expect(new Set(agents).size).toBe(2)
      await watching.getByRole('button', { name: /^Theme: / }).click()
      const themes = () =>
        Promise.all([watching, nodes[0]!].map(page => page.evaluate(() => document.documentElement.dataset['theme'])))
      await waitFor(
        'the same theme in both tabs',
        themes,
        ([here, there]) => here !== undefined && here === there,
        SOON_MS
      )

      await Promise.all(nodes.map(node => node.reload()))
      const back = await Promise.all(
        nodes.map((node, i) =>
          waitForStatus(node, `tab ${i} to return as the same agent`, each => each.agentId === agents[i], BACK_MS)
        )
      )
      expect(back.map(each => each.agentId)).toEqual(agents)
    }))

  it('offer an invited tab the last agent’s name only if no other tab runs that agent', () =>
    visit('invitation', async ({ url, context, pages }) => {
      const first = await joinTab(context, url)
      const { name, networkId } = await status(first)
      const invitation = `${url}#/room/${networkId}`
      const second = await openPage(context, invitation)
      pages.push(second)
      await second.getByLabel('Your name in this room').fill('Robin')
      await second.getByRole('button', { name: 'Join as Robin' }).click()
      await waitForStatus(second, 'an agent with its own name', each => each.name === 'Robin', BACK_MS)

      await showScreen(first, `#/room/${networkId}`)
      await first.reload()
      pages.push(first)
      await first.getByRole('button', { name: `Join as ${name}` }).click()
      await waitForStatus(first, 'the first agent again', each => each.name === name, BACK_MS)
    }))

  it('keep the newest meme draft, regardless of which tab leaves the meme editor last', () =>
    visit('drafts', async ({ url, context, pages }) => {
      const [idle, busy] = [await openPage(context, `${url}#/memes`), await openPage(context, `${url}#/memes`)]
      pages.push(idle, busy)
      await idle.locator('.studio').waitFor()
      await busy
        .locator('label', { has: busy.getByRole('radio', { name: 'Text', exact: true }) })
        .first()
        .click()
      const draftText = 'half an hour of work'
      await busy.locator('.side textarea').fill(draftText)
      const isStored = () =>
        idle.evaluate(text => Object.values(localStorage).some(value => String(value).includes(text)), draftText)
      await waitFor('the draft to be stored', isStored, Boolean, SOON_MS)
      await busy.close()
      // Leaving the meme editor saves a draft only if the tab has changed it, and this tab has
      // changed nothing.
      await showScreen(idle, '#/chain')
      await idle.getByRole('heading', { name: 'Blocks', exact: true, level: 1 }).waitFor()
      const next = await openPage(context, `${url}#/memes`)
      pages.push(next)
      await next.locator('.studio').waitFor()
      expect(await isStored()).toBe(true)
    }))
})
