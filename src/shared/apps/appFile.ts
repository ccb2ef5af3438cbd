/** Checks an application's file, for the page and the server alike. */
import type { ApiFailure, ApiResult } from '../apiResult.ts'
import { MAX_APP_BYTES } from './apps.ts'
import type { AppFile } from './apps.ts'
import { plainTextOf } from '../text/fileText.ts'

const SCRIPT = /<script(?=[\s>])([^>]*)>?([^]*?)(?:<\/script|$)/gi

const badFile = (message: string): ApiFailure => ({ ok: false, code: 'bad-app-file', message })

/** Lets a caller refuse a huge file without reading it. */
export function checkAppSize(fileName: string, bytes: number): ApiFailure | null {
  if (bytes <= MAX_APP_BYTES) return null
  return badFile(
    `${fileName} has ${Math.ceil(bytes / 1024)} KiB, but an application can have at most ${MAX_APP_BYTES / 1024} KiB. Leave out large pictures, and keep quorumble/browser out of the bundle by marking it as external.`
  )
}

export function checkAppFile({ fileName, html }: AppFile): ApiFailure | null {
  const hasScript = /<script[\s>]/i.test(html)
  // TextEdit and Word save typed markup as a document that merely shows it.
  const isFormatted = html.startsWith('{\\rtf') || (!hasScript && /&lt;script/i.test(html))
  if (isFormatted)
    return badFile(`${fileName} was saved as formatted text. Save it as plain text, or use a code editor.`)
  if (!hasScript)
    return badFile(`${fileName} has no <script> element. An application is one HTML file with its code inside.`)
  return checkAppSize(fileName, new TextEncoder().encode(html).length)
}

export function decodeAppFile(fileName: string, bytes: Uint8Array): ApiResult<AppFile> {
  const text = plainTextOf(fileName, bytes)
  if (!text.ok) return badFile(text.message)
  const html = text.value
  return checkAppFile({ fileName, html }) ?? { ok: true, value: { fileName, html } }
}

/** Recognises the page of an ordinary build or project, whose code is all in other files. It would run blank. */
export function checkSelfContained({ fileName, html }: AppFile): ApiFailure | null {
  const sources = [...html.matchAll(SCRIPT)].map(
    ([, attributes = '']) => /\ssrc\s*=\s*["']?([^"'\s]+)/i.exec(attributes)?.[1]
  )
  const [first] = sources
  if (first === undefined || sources.some(source => source === undefined || source.startsWith('data:'))) return null
  return badFile(
    `${fileName} loads its code from ${first.slice(0, 80)}, but an application is one file. With Vite, add vite-plugin-singlefile, mark quorumble/browser as external, build again and open dist/index.html. docs/guides/apps.md has the settings.`
  )
}
