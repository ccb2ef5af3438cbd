/**
 * Carries a student's name and the proof of their place to the class's new address, where the page has
 * nothing stored. They are in the hash, which a browser does not send and a proxy cannot log.
 */
import { INVITATION_PARAMETER } from '#shared/classroom/classCode'

/** What only an address that is known to be the class's may get. */
interface Secrets {
  token: string | null
  code: string
}

/** @param address keeps its own code if it is a class's link */
export function returnUrl(address: URL, name: string, secrets?: Secrets): string {
  const url = new URL(address)
  const parameters = new URLSearchParams({ 'returning-as': name, proof: secrets?.token ?? '' })
  const code = new URLSearchParams(url.hash.split('?')[1]).get(INVITATION_PARAMETER) ?? secrets?.code
  if (code) parameters.set(INVITATION_PARAMETER, code)
  url.hash = `/?${parameters}`
  return url.href
}

/** Returns a part of this page's address, or null if it does not come from `returnUrl`. */
export const returning = (part: 'returning-as' | 'proof'): string | null =>
  new URLSearchParams(location.hash.split('?')[1]).get(part)

/** Takes both out of the address, so that a reload resumes the node as usual. */
export function forgetReturn(): void {
  if (returning('returning-as') !== null) history.replaceState(history.state, '', '#/')
}
