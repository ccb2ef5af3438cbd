/** Prepares an application's file for its frame, so that its import of the library gets the bridge. */
import { SETTINGS_GLOBAL } from './frameSettings.ts'
import type { FrameSettings } from './frameSettings.ts'

/** The global through which the bridge hands its exports to the module that the file imports. */
export const BRIDGE_GLOBAL = '__quorumble'

const BRIDGE_MODULE = `data:text/javascript,export const { startNode, joinWithForm, describeRoom, sha256 } = ${BRIDGE_GLOBAL}`
/** The last is what `location.origin + '/quorumble.js'` gives in a frame without an origin. */
const USUAL_SPECIFIERS = [
  'quorumble',
  'quorumble/browser',
  '/quorumble.js',
  './quorumble.js',
  '../quorumble.js',
  'null/quorumble.js'
]
/** A file's own policy would forbid the bridge. The room's policy applies in any case. */
const OWN_POLICY = /(?<=<meta\s[^<>]{0,200})http-equiv(?=\s*=\s*["']?content-security-policy)/gi
/** Space for the digits of the prefix's length, which is itself part of the prefix. */
const LENGTH_DIGITS = 8
const QUOTED_ADDRESS = /(?<=['"`])(?:https?:\/|\.{0,2})\/[^\s'"`<>\\]*(?=['"`])/g

/** A file may compute the address from its server's, so every address that it quotes counts as a server. */
function librarySpecifiers(html: string): string[] {
  const quoted = (html.match(QUOTED_ADDRESS) ?? []).map(address =>
    /\/quorumble\.js(\?|$)/.test(address) ? address : `${address.replace(/\/$/, '')}/quorumble.js`
  )
  return [...USUAL_SPECIFIERS, ...quoted]
}

/** Serialises a value for the inside of a `<script>` element. */
function forScript(value: unknown): string {
  return JSON.stringify(value).replaceAll(/[<\u2028\u2029]/g, unsafe => {
    return `\\u${unsafe.charCodeAt(0).toString(16).padStart(4, '0')}`
  })
}

/**
 * Maps each specifier to the bridge, both as the file writes it and as an absolute address.
 *
 * WebKit resolves the specifier of an `import()` against `about:srcdoc` instead of the base URL (WebKit bug 201692).
 * That fails, so it looks up the specifier as written. A browser keeps a relative key as written only if it cannot
 * resolve that either, so the document has the base `about:blank` while the browser reads the map.
 */
function importMap(specifiers: readonly string[], baseUrl: string): string {
  const relative = specifiers.filter(specifier => /^\.{0,2}\//.test(specifier))
  const absolute = relative.flatMap(specifier => resolve(specifier, baseUrl) ?? [])
  const imports = Object.fromEntries([...specifiers, ...absolute].map(specifier => [specifier, BRIDGE_MODULE]))
  return [
    '<base href="about:blank">',
    `<script type="importmap">${forScript({ imports })}</script>`,
    `<script>document.querySelector('base').remove()</script>`
  ].join('')
}

/** Returns null for a text that only looks like an address, such as `//:`. */
function resolve(specifier: string, baseUrl: string): string | null {
  try {
    return new URL(specifier, baseUrl).href
  } catch {
    return null
  }
}

/**
 * Puts the import map and the bridge in front of the file. They add no line, so errors name the file's own
 * lines. The doctype may come late, because a frame's `srcdoc` is never in quirks mode.
 * @param baseUrl the base URL of the frame's parent, which a `srcdoc` document inherits
 */
export function framedDocument(html: string, settings: FrameSettings, bridgeCode: string, baseUrl: string): string {
  const namedBridge = `${bridgeCode}\n//# sourceURL=quorumble.js`
  const map = importMap(librarySpecifiers(html), baseUrl)
  function prefix(length: number): string {
    const value = `{ ...${forScript(settings)}, prefixLength: ${String(length).padStart(LENGTH_DIGITS)} }`
    return `${map}<script>${SETTINGS_GLOBAL} = ${value}; eval(${forScript(namedBridge)})</script>`
  }
  return prefix(prefix(0).length) + html.replaceAll(OWN_POLICY, 'data-equiv')
}
