/**
 * Makes current Chromium behave like the oldest fully supported browsers: Chrome 111 and Safari
 * 16.4 from early 2023. Firefox is supported from version 121.
 */

/**
 * A script that deletes the APIs added since then. It is a string because it runs in pages and
 * workers before their own code.
 */
export const REMOVE_NEWER_APIS = `{
  const iterator = Object.getPrototypeOf(Object.getPrototypeOf([][Symbol.iterator]()))
  const newer = [
    [Promise, 'withResolvers', 'try'],
    [Object, 'groupBy'],
    [Map, 'groupBy'],
    [Map.prototype, 'getOrInsert', 'getOrInsertComputed'],
    [Array, 'fromAsync'],
    [AbortSignal, 'any'],
    [URL, 'canParse', 'parse'],
    [RegExp, 'escape'],
    [Math, 'f16round', 'sumPrecise'],
    [Error, 'isError'],
    [Uint8Array, 'fromHex', 'fromBase64'],
    [Uint8Array.prototype, 'toHex', 'toBase64', 'setFromHex', 'setFromBase64'],
    [ArrayBuffer.prototype, 'transfer', 'transferToFixedLength', 'resize'],
    [Set.prototype, 'union', 'intersection', 'difference', 'symmetricDifference', 'isSubsetOf', 'isSupersetOf', 'isDisjointFrom'],
    [iterator, 'map', 'filter', 'take', 'drop', 'flatMap', 'reduce', 'toArray', 'forEach', 'some', 'every', 'find'],
    [globalThis, 'Iterator', 'Float16Array', 'DisposableStack', 'AsyncDisposableStack', 'SuppressedError'],
    [globalThis.Document?.prototype ?? {}, 'startViewTransition'],
    [globalThis.Element?.prototype ?? {}, 'moveBefore', 'checkVisibility'],
    [globalThis.HTMLElement?.prototype ?? {}, 'showPopover', 'hidePopover', 'togglePopover'],
    [globalThis.HTMLDialogElement?.prototype ?? {}, 'closedBy', 'requestClose']
  ]
  for (const [owner, ...names] of newer) for (const name of names) delete owner[name]
}`
