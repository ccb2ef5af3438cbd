/**
 * Records a trace of all browser threads, with CPU profiles, for the Performance panel of
 * Chromium's DevTools.
 */
import { createWriteStream } from 'node:fs'
import { once } from 'node:events'
import type { CDPSession } from 'playwright-core'

const CATEGORIES = [
  'devtools.timeline',
  'disabled-by-default-devtools.timeline',
  'disabled-by-default-v8.cpu_profiler',
  'blink',
  'cc',
  'toplevel',
  'v8',
  'viz'
]
const CHUNK_BYTES = 4 * 1024 * 1024

/**
 * Records a trace while `body` runs and writes it to `path`.
 * @param cdp A browser-level session, not a page session.
 */
export async function recordTrace(cdp: CDPSession, path: string, body: () => Promise<void>): Promise<void> {
  const complete = new Promise<string>(resolve => cdp.once('Tracing.tracingComplete', ({ stream }) => resolve(stream!)))
  await cdp.send('Tracing.start', {
    transferMode: 'ReturnAsStream',
    traceConfig: { recordMode: 'recordAsMuchAsPossible', includedCategories: CATEGORIES, excludedCategories: ['*'] }
  })
  await body()
  await cdp.send('Tracing.end')
  const handle = await complete
  const file = createWriteStream(path)
  for (let eof = false; !eof;) {
    const chunk = await cdp.send('IO.read', { handle, size: CHUNK_BYTES })
    eof = chunk.eof
    file.write(chunk.data)
  }
  await cdp.send('IO.close', { handle })
  file.end()
  await once(file, 'finish')
}
