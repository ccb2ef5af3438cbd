/** Carries a student's name to the class's new address, where the page has nothing stored. */
// Learning platforms append parameters of their own, so a common word such as "student" would clash.
const NAME_PARAMETER = 'returning-as'

export function returnUrl(address: URL, name: string): string {
  const url = new URL(address)
  url.searchParams.set(NAME_PARAMETER, name)
  url.hash = ''
  return url.href
}

/** Returns the name in this page's address, or null if it has none. */
export const returningName = (): string | null => new URLSearchParams(location.search).get(NAME_PARAMETER)

/** Takes the name out of the address, so that a reload resumes the node as usual. */
export function forgetReturningName(): void {
  const url = new URL(location.href)
  if (!url.searchParams.has(NAME_PARAMETER)) return
  url.searchParams.delete(NAME_PARAMETER)
  history.replaceState(history.state, '', url)
}
