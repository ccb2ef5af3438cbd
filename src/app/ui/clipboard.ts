/**
 * Copies text to the clipboard, with a fallback for insecure contexts (such as a teacher's laptop
 * on plain HTTP), which have no Clipboard API.
 */
import { copyBySelection } from './copyBySelection.ts'

/**
 * Call this directly in the click handler, and pass a promise if the text is not ready yet. Safari
 * rejects a write that starts after an `await`.
 * @returns false if the browser allows neither the Clipboard API nor the fallback. A dialog
 *   then shows the text.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  try {
    // Firefox has ClipboardItem from version 127.
    if (typeof text === 'string' || typeof ClipboardItem === 'undefined')
      await navigator.clipboard.writeText(typeof text === 'string' ? text : await text)
    else
      await navigator.clipboard.write([
        new ClipboardItem({ 'text/plain': text.then(ready => new Blob([ready], { type: 'text/plain' })) })
      ])
    return true
  } catch {
    const ready = await text
    if (copyBySelection(ready)) return true
    void import('./handover.ts').then(({ offerManualCopy }) => offerManualCopy(ready))
    return false
  }
}
