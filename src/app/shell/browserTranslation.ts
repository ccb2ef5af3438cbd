/**
 * Keeps a changing page working under the browser's built-in translation.
 *
 * The translator replaces each text node with a <font> element that holds the translation, but
 * Svelte continues to update the detached text node. Numbers then freeze, and removed text stays
 * visible. This module therefore reinserts each text node, empty, in front of its translation. When
 * Svelte writes to the node, the old translation is removed and the new text is translated. When
 * Svelte removes the node, the translation is removed too.
 *
 * Markup opts out of translation with `translate="no"`. Agent names also occur inside sentences and
 * are often ordinary words, so they are wrapped in untranslatable spans once translation starts.
 */

interface Translation {
  /**
   * The translator's element. It stays in the document, because the translator may look for it
   * again.
   */
  font: HTMLElement
  /** The element shown instead of `font` if the text contains agent names. */
  replacement: HTMLElement | null
  /** The untranslated text, which is restored when the translation is removed. */
  original: string
}

const isFont = (node: Node | null): node is HTMLElement => node?.nodeName === 'FONT'

const escapeRegExp = (name: string): string => name.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)

/**
 * @returns the parts of the text, with other text at the even indexes and names at the odd indexes
 */
function splitAtNames(original: string, names: readonly string[]): string[] {
  const found = names.filter(name => name !== '').sort((a, b) => b.length - a.length)
  return found.length === 0
    ? [original]
    : original.split(
        new RegExp(String.raw`(?<![\p{L}\p{N}])(${found.map(escapeRegExp).join('|')})(?![\p{L}\p{N}])`, 'u')
      )
}

/**
 * @returns an element with the same text in which the names are untranslatable, or null if the text
 *   has no names
 */
function protectNames(original: string, names: readonly string[]): HTMLElement | null {
  const parts = splitAtNames(original, names)
  if (parts.length === 1) return null
  const whole = document.createElement('span')
  parts.forEach((part, index) => {
    const piece = document.createElement('span')
    piece.translate = index % 2 === 0
    piece.append(part)
    if (part !== '') whole.append(piece)
  })
  return whole
}

/**
 * @param root the element that the app renders into
 * @param names returns the names of the known agents
 */
export function supportBrowserTranslation(root: Node, names: () => readonly string[]): void {
  const translations = new Map<Text, Translation>()
  const fonts = new WeakSet<Node>()

  /** Returns the <font> element that has just replaced `text`, or null if there is none. */
  function translationOf(text: Node, { addedNodes, previousSibling, nextSibling }: MutationRecord): HTMLElement | null {
    if (!(text instanceof Text) || text.data.trim() === '' || text.isConnected) return null
    return (
      [...addedNodes, previousSibling, nextSibling].find(
        (node): node is HTMLElement => isFont(node) && node.isConnected && !fonts.has(node)
      ) ?? null
    )
  }

  function reinsertTextNode(text: Text, font: HTMLElement): void {
    const replacement = protectNames(text.data, names())
    fonts.add(font)
    translations.set(text, { font, replacement, original: text.data })
    font.before(text, ...(replacement === null ? [] : [replacement]))
    if (replacement !== null) {
      // An <option> would still read out the text of a hidden child.
      font.replaceChildren()
      font.hidden = true
    }
    text.data = ''
  }

  /** @param isWritten whether the app has written to the text node since it was translated */
  function reconcile(text: Text, { font, replacement, original }: Translation, isWritten: boolean): void {
    const shown = replacement ?? font
    if (text.isConnected && !isWritten && font.isConnected) {
      // If the text node was moved, move its translation after it.
      if (text.nextSibling !== shown) text.after(shown, font)
      return
    }
    translations.delete(text)
    // A removed node may be inserted again later, so restore its text.
    if (!isWritten) text.data = original
    // Reinsert the node, because the translator picks up inserted nodes.
    else if (text.isConnected) font.before(text)
    shown.remove()
    font.remove()
  }

  const observer = new MutationObserver(records => {
    const written = new Set(records.flatMap(({ type, target }) => (type === 'characterData' ? [target] : [])))
    for (const record of records) {
      for (const node of record.removedNodes) {
        const font = translationOf(node, record)
        if (font === null) continue
        // The text changed in the meantime, so this translation is stale.
        if (written.has(node)) font.replaceWith(node)
        else reinsertTextNode(node as Text, font)
      }
    }
    for (const [text, translation] of translations) reconcile(text, translation, written.has(text))
    // Discard the mutation records that this callback caused.
    if (translations.size > 0) observer.takeRecords()
  })
  observer.observe(root, { childList: true, subtree: true, characterData: true })
}
