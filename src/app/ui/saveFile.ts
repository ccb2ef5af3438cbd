/**
 * How long the object URL stays valid. iOS asks the user before it reads the file, and the download
 * fails if the URL has been revoked by then: https://bugs.webkit.org/show_bug.cgi?id=211234
 */
const OBJECT_URL_LIFETIME_MS = 120_000
/**
 * The user agents of browsers built into other apps, which often ignore a download without any
 * error. Android marks them with `wv`, and on iOS most lack the `Safari` token.
 */
const IN_APP_BROWSER = /; wv\)|FBA[NV]|Instagram|MicroMessenger|\bLine\/|\((?:iPhone|iPad)(?!.*Safari)/

/**
 * Offers text, bytes or an image to the user as a file download. Nothing is sent over the network.
 */
export function saveFile(fileName: string, content: string | Uint8Array | Blob, type = 'application/json'): void {
  const url = URL.createObjectURL(new Blob([content as BlobPart], { type }))
  const link = document.createElement('a')
  link.href = url
  link.download = fileName
  link.click()
  if (IN_APP_BROWSER.test(navigator.userAgent))
    void import('./handover.ts').then(({ offerManualSave }) => offerManualSave(fileName, content, url))
  setTimeout(() => URL.revokeObjectURL(url), OBJECT_URL_LIFETIME_MS)
}
