import type { Locator } from 'playwright-core'

/**
 * Replaces a code editor's text as a user does. Playwright's `fill` selects only the rendered lines, and may type before
 * the editor has heard of the selection. Chromium then adds a `style` attribute, which the page's policy blocks.
 */
export async function typeOver(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+a')
  await editor.page().keyboard.insertText(text)
}
