/** The rules by which a browser may hold back or refuse a page's request to a server. */

const isLoopback = ({ hostname }: URL): boolean =>
  /^127(\.\d+){3}$/.test(hostname) || hostname === '[::1]' || /(^|\.)localhost$/.test(hostname)

/**
 * Whether the browser may ask its user before it sends the request. Chrome does so when a site on https
 * first reaches for the user's own computer.
 * @param pageOrigin undefined outside a browser
 */
export function mayNeedPermission(pageOrigin: string | undefined, server: URL): boolean {
  return pageOrigin?.startsWith('https:') === true && isLoopback(server)
}

/** A browser does not say why it has refused a request, so this names the rule that is likeliest to apply. */
export function likelyBrowserRule(pageOrigin: string, servers: readonly URL[]): string {
  if (servers.some(server => mayNeedPermission(pageOrigin, server)))
    return 'A page on https may need permission to reach a server on this computer. Allow it when the browser asks, or in the site’s settings. If the browser offers no such permission, use a server on https.'
  const isMixedContent = pageOrigin.startsWith('https:') && servers.some(({ protocol }) => protocol === 'http:')
  return isMixedContent
    ? 'A page on https can join only a server on https, or one on this computer.'
    : 'If this page has a content security policy, its connect-src must allow the server and its WebSocket.'
}
