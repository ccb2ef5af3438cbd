/** Checks an application's file, for the page and the server alike. */
import type { ApiFailure, ApiResult } from '../apiResult'
import { MAX_APP_BYTES } from './apps'
import type { AppFile } from './apps'
import { plainTextOf } from '../text/fileText'

/** The most characters in a title, which must fit into the projector's heading. */
const MAX_TITLE_LENGTH = 48

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" }

const badFile = (message: string): ApiFailure => ({ ok: false, code: 'bad-app-file', message })

/** Lets a caller refuse a huge file without reading it. */
export function checkAppSize(fileName: string, bytes: number): ApiFailure | null {
  if (bytes <= MAX_APP_BYTES) return null
  return badFile(
    `${fileName} has ${Math.ceil(bytes / 1024)} KiB, but an application can have at most ${MAX_APP_BYTES / 1024} KiB. Leave out large pictures, and import quorumble.js instead of bundling it.`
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

/** Returns the file's `<title>`, or else its name, without control characters. */
export function titleOf({ fileName, html }: AppFile): string {
  const tidy = (text: string): string => text.replaceAll(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ').trim()
  const declared = (/<title>([^<]*)/i.exec(html)?.[1] ?? '')
    .replaceAll(/&(amp|lt|gt|quot|#39);/g, (entity, name: string) => ENTITIES[name] ?? entity)
    .replace(/ · Quorumble$/, '')
  const characters = Array.from(tidy(declared) || tidy(fileName) || 'Untitled')
  return characters.slice(0, MAX_TITLE_LENGTH).join('') + (characters.length > MAX_TITLE_LENGTH ? '…' : '')
}
