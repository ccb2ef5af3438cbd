/** Runs in the page, and makes the Apps screen throw the next time that it renders. */
export function breakAppsScreen(): void {
  const { before } = Comment.prototype
  let isBroken = true
  // Svelte inserts each block before a comment or an empty text.
  Comment.prototype.before = Text.prototype.before = function (...nodes) {
    if (isBroken && nodes.some(node => node instanceof DocumentFragment && node.querySelector('section.own'))) {
      isBroken = false
      throw new Error('Broken screen')
    }
    before.apply(this, nodes)
  }
}
