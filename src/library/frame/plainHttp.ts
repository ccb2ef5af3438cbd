/** Makes a file behave alike in its author's trial, which is a secure context, and on phones that use plain `http`. */
import { bytesToHex } from '@noble/hashes/utils.js'

const SECURE_ONLY: [owner: string, names: string[]][] = [
  ['crypto', ['subtle']],
  ['navigator', ['mediaDevices', 'share', 'wakeLock', 'credentials', 'storage', 'locks', 'gpu', 'requestMIDIAccess']],
  ['window', ['caches', 'AudioWorkletNode', 'DeviceMotionEvent', 'DeviceOrientationEvent']]
]

function randomUUID(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  // RFC 9562: version 4, variant 10.
  bytes[6] = 0x40 | (bytes[6]! & 0x0f)
  bytes[8] = 0x80 | (bytes[8]! & 0x3f)
  return bytesToHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

/** The older way to copy needs only a tap. @returns whether it worked */
function copyText(text: string): boolean {
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text)
    event.preventDefault()
  }
  addEventListener('copy', fill, true)
  // oxlint-disable-next-line typescript/no-deprecated -- its successor needs a secure context and a permission
  const isCopied = document.execCommand('copy')
  removeEventListener('copy', fill, true)
  return isCopied
}

/** @param refuseClipboard tells the user, and rejects */
export function supplyMissingFeatures(refuseClipboard: () => Promise<never>): void {
  if (!('randomUUID' in crypto)) Object.assign(crypto, { randomUUID })
  const clipboard = {
    writeText: (text: unknown) => (copyText(String(text)) ? Promise.resolve() : refuseClipboard()),
    write: refuseClipboard,
    read: refuseClipboard,
    readText: refuseClipboard
  }
  Object.defineProperty(navigator, 'clipboard', { value: clipboard, configurable: true })
}

/** @param warn is called whenever the file asks for one of them */
export function hideSecureFeatures(warn: (text: string) => void): void {
  for (const [ownerName, names] of SECURE_ONLY) {
    const owner = Reflect.get(window, ownerName) as object
    for (const name of names.filter(each => each in owner)) {
      const remedy = name === 'subtle' ? ' For a hash, import sha256 beside startNode.' : ''
      const get = (): void =>
        warn(
          `The class’s phones use plain http, which has no ${ownerName}.${name}, so the trial has none either.${remedy}`
        )
      // A file may install a substitute.
      const set = (value: unknown): void => void Object.defineProperty(owner, name, { value, configurable: true })
      Object.defineProperty(owner, name, { get, set, configurable: true })
    }
  }
}
