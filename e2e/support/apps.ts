/** Opens applications on the room's page, and reaches into their frames. */
import { readFileSync } from 'node:fs'
import type { FrameLocator, Locator, Page } from 'playwright-core'
import { APPEAR_MS } from './page.ts'
import { waitFor } from './wait.ts'

/** Returns the document of the only application within a page or an element. */
export const appIn = (container: Page | Locator): FrameLocator =>
  container.frameLocator('.app-frame iframe').frameLocator('iframe')

/**
 * Waits for an element of an application whose frame may be replaced meanwhile. `locator.waitFor` fails with
 * "Target page, context or browser has been closed" if the old frame goes away during one of its queries.
 */
export async function waitAcrossRestart(element: Locator): Promise<void> {
  await waitFor(String(element), () => element.isVisible(), Boolean, APPEAR_MS)
}

/** Chooses a file on the Apps screen or, with another label, on the teacher's. */
export function openFile(
  page: Page,
  html: string,
  label: RegExp = /^\s*Open (a|the edited) file/,
  name = 'mine.html'
): Promise<void> {
  return page.getByLabel(label).setInputFiles({ name, mimeType: 'text/html', buffer: Buffer.from(html) })
}

/** Returns an example as its Download button saved it in release 0.6.0. */
export function releasedExample(name: 'pixels' | 'auction', serverUrl: string): string {
  const html = readFileSync(new URL(`../../vectors/released/b312a0f4/examples/${name}.html`, import.meta.url), 'utf8')
  return html.replace("SERVER = '../'", `SERVER = '${serverUrl}/'`)
}

/** Makes strokes on the pixel wall in alternating colours. It runs in the page, because real input would take minutes. */
export function repaintFirstPixel(wall: Locator, strokes: number): Promise<void> {
  return wall.evaluate((element, count) => {
    const colours = document.querySelectorAll<HTMLInputElement>('#palette input')
    for (let stroke = 0; stroke < count; stroke++) {
      colours[1 + (stroke % 2)]!.checked = true
      for (const type of ['keydown', 'keyup']) element.dispatchEvent(new KeyboardEvent(type, { key: ' ' }))
    }
  }, strokes)
}

/** The number of actions that one press of *Send* queues, which is more than a node signs at once. */
export const BURST = 100
export const LIST = `<title>List</title><output></output><button disabled>Send</button><button>Loop</button>
<script type="module">
  import { startNode } from '/quorumble.js'
  const [output, send, loop] = document.querySelectorAll('output, button')
  const node = await startNode()
  const list = await node.app({ channel: 'list', initial: [], apply: (items, item) => void items.push(item) })
  list.store.subscribe(({ state, pending }) => (output.value = state.length + ' final, ' + pending.length + ' pending'))
  send.disabled = false
  send.onclick = () => Array.from({ length: ${BURST} }, (_, item) => list.send(item))
  loop.onclick = () => setTimeout(() => { console.log('looping'); for (;;); }, 500)
</script>`
