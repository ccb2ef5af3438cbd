/**
 * Carries a student's name and the proof of their place to the class's new address, where the page has
 * nothing stored. They are in the hash, which a browser does not send and a proxy cannot log.
 */

/** @param token the session token, which only an address that is known to be the class's may get */
export function returnUrl(address: URL, name: string, token: string | null = null): string {
  const url = new URL(address)
  url.hash = `/?${new URLSearchParams({ 'returning-as': name, proof: token ?? '' })}`
  return url.href
}

/** Returns a part of this page's address, or null if it does not come from `returnUrl`. */
export const returning = (part: 'returning-as' | 'proof'): string | null =>
  new URLSearchParams(location.hash.split('?')[1]).get(part)

/** Takes both out of the address, so that a reload resumes the node as usual. */
export function forgetReturn(): void {
  if (returning('proof') !== null) history.replaceState(history.state, '', '#/')
}
