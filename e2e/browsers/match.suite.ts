/** A seed of a match must end in the same state in every engine as in Node. */
import { describe, expect, it } from 'vitest'
import { fingerprintsOf, matchInNode } from '../support/matchCommand.ts'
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

  it('gives its first seed the same fingerprint as in Node', async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}#/agent`)
    await tab.waitForText(/Export script/)
    await tab.click(/^Run the match/)
    await tab.waitForText(/Save the match/, MATCH_MS)
    await tab.run(divertDownload)
    await tab.click(/^Save the match/)
    const inBrowser = await tab.until('the saved match', () => document.body.dataset.download)
    const { saved } = await matchInNode({ 'match.json': inBrowser }, '--seeds', '1')
    expect(fingerprintsOf(saved)).toEqual([fingerprintsOf(inBrowser)[0]])
  })
})
