/**
 * Copies text without the Clipboard API. Safari allows this only while it handles a tap, and not
 * after the page has waited for the text.
 * @param host where to put a temporary field. An open modal dialog makes the rest of the page inert.
 */
export function copyBySelection(text: string, host = document.querySelector('dialog[open]') ?? document.body): boolean {
  const focused = document.activeElement as HTMLElement | null
  const field = document.createElement('textarea')
  // Keeps a phone's keyboard closed.
  field.readOnly = true
  field.value = text
  field.className = 'visually-hidden'
  host.append(field)
  field.select()
  // oxlint-disable-next-line typescript/no-deprecated -- the only command that works on an insecure origin
  const done = document.execCommand('copy')
  field.remove()
  focused?.focus({ preventScroll: true })
  return done
}
