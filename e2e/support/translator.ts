/** Emulates a browser's page translation, because the real feature needs an external server. */
import type { Page } from 'playwright-core'

declare global {
  interface Window {
    /** Restores the original text. */
    untranslate?: () => void
  }
}

/**
 * A script that "translates" the page into upper case the way browsers translate: after a short
 * delay, it replaces each text node with a `<font>` element. It also translates text that is added
 * or changed later. The code is a string so that the test runner does not transform it.
 */
const TRANSLATOR = `{
  const originals = new Map()
  const isWanted = text => text.isConnected && text.data.trim() !== '' && text.parentElement.translate && !text.parentElement.closest('font, style, script, textarea')
  const translate = text => {
    if (!isWanted(text)) return
    const [outer, inner] = [document.createElement('font'), document.createElement('font')]
    inner.textContent = text.data.toUpperCase()
    outer.append(inner)
    originals.set(outer, text)
    text.replaceWith(outer)
  }
  const textsIn = node => {
    if (node.nodeType === Node.TEXT_NODE) return [node]
    const walker = document.createTreeWalker(node, NodeFilter.SHOW_TEXT)
    const texts = []
    while (walker.nextNode()) texts.push(walker.currentNode)
    return texts
  }
  let isOn = true
  const later = texts => setTimeout(() => isOn && texts.forEach(translate))
  const observer = new MutationObserver(changes => later(changes.flatMap(({ type, target, addedNodes }) => (type === 'characterData' ? [target] : [...addedNodes].flatMap(textsIn)))))
  observer.observe(document.body, { childList: true, subtree: true, characterData: true })
  later(textsIn(document.body))
  window.untranslate = () => {
    isOn = false
    observer.disconnect()
    for (const [font, text] of originals) if (font.isConnected) font.replaceWith(text)
  }
}`

export const translate = (page: Page): Promise<void> => page.evaluate(TRANSLATOR)
export const untranslate = (page: Page): Promise<void> => page.evaluate(() => window.untranslate!())
