/** Tells a program or its user that the chain stores less of a name than was given. */
import { MAX_NAME_BYTES } from '#core/limits'
import { checkDisplayName } from '#core/text/displayName'

/** @returns null if the stored name is the given one, or was not derived from it */
export function shortenedNameNotice(given: string | null | undefined, stored: string): string | null {
  const wanted = checkDisplayName(given ?? '')
  if (!wanted.ok || wanted.onChain !== stored || wanted.value === stored) return null
  return `The chain stores "${wanted.value}" as "${stored}", because it accepts ${MAX_NAME_BYTES} bytes and no joiners.`
}

export function warnOfShortenedName(given: string | null | undefined, stored: string): void {
  const notice = shortenedNameNotice(given, stored)
  if (notice !== null) process.emitWarning(notice, { code: 'QUORUMBLE_SHORTENED_NAME' })
}
