/** Writes a superscript or a subscript as plain text, so that 2⁸ does not become 28. */
export function raisedText(text: string, isSuperscript: boolean): string {
  return (isSuperscript ? '^' : '_') + (/^\w+$/.test(text) ? text : `(${text})`)
}
