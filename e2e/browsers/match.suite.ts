/** A match must be saved the same in every engine as in Node, whatever its scripts do. */
import { describe, expect, it } from 'vitest'
import { HOSTILE_AGENT } from '../support/hostileAgent.ts'
import { matchInNode } from '../support/matchCommand.ts'
import { ENGINES } from './support/driver.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'

/** The timeout for ten seeds on a busy machine. */
const MATCH_MS = 240_000

/** Runs in the page. The drivers cannot read a download, so the next one goes into an attribute instead. */
function divertDownload(): void {
  HTMLAnchorElement.prototype.click = () => undefined
  URL.createObjectURL = file => {
    void (file as Blob).text().then(text => (document.body.dataset.download = text))
    return ''
  }
}

describe.each(ENGINES)('a match in %s', engine => {
  const room = useRoom([engine], INSECURE_HOST)

  it('saves the same file as Node for a hostile and heavy script', { timeout: 2 * MATCH_MS }, async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}#/learn`)
    const draft = JSON.stringify({ toml: '', script: HOSTILE_AGENT, scripted: true })
    await tab.run(text => localStorage.setItem('quorumble.agentDraft', text), draft)
    await tab.open(`${room.url}?again#/agent`)
    await tab.waitForText(/Export script/)
    await tab.click(/^Run the match/)
    await tab.waitForText(/Save the match/, MATCH_MS)
    await tab.run(divertDownload)
    await tab.click(/^Save the match/)
    const inBrowser = await tab.until('the saved match', () => document.body.dataset.download)
    expect(inBrowser).toContain('too much work')
    const { saved } = await matchInNode({ 'match.json': inBrowser })
    expect(JSON.parse(saved)).toEqual(JSON.parse(inBrowser))
  })
})
