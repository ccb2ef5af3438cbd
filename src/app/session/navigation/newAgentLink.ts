/** Marks the links whose tab becomes another agent without asking, because the user has pressed one to get that. */
const PARAMETER = 'joins'

/** @param hash the screen that the new tab shows */
export function newAgentHref(hash: string): string {
  const address = new URL(hash, location.href)
  address.searchParams.delete('identity')
  address.searchParams.set(PARAMETER, '')
  return address.href
}

/** Returns whether such a link opened this tab, and removes the mark so that a copy of the address lacks it. */
export function takeNewAgentMark(): boolean {
  const address = new URL(location.href)
  if (!address.searchParams.has(PARAMETER)) return false
  address.searchParams.delete(PARAMETER)
  history.replaceState(history.state, '', address)
  return true
}
