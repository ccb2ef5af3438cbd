import type { ClassAddress } from '#shared/classroom/classAddress'
import { addressText } from '#app/i18n/class/classAddress'

/** Says why students may be unable to open the address, or returns null if there is no reason. */
export function addressWarning(advertised: ClassAddress | null): string | null {
  const problem = advertised?.offline ?? advertised?.kind ?? 'network'
  return problem === 'network' ? null : addressText.warnings[problem]
}
