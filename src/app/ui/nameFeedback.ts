/** What a field says about the name in it. */
import { checkDisplayName } from '#core/text/displayName'
import { nameText } from '../i18n/ui/textInput.ts'

/** @returns what is wrong with the name and how to correct it, or '' if it is valid */
export function nameProblem(name: string): string {
  const checked = checkDisplayName(name)
  return checked.ok ? '' : nameText.problem[checked.problem]
}

/** @returns how and why the chain stores a valid name differently, or '' if it does not */
export function onChainNote(name: string): string {
  const checked = checkDisplayName(name)
  if (!checked.ok || checked.onChain === checked.value) return ''
  return (checked.isCut ? nameText.cut : nameText.unjoined)(checked.onChain)
}
