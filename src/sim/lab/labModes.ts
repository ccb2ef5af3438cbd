import type { FamilyModule } from '#core/families/family'
import { isBacked } from '#core/families/midnight/rules'

/** Returns the modes that the lab offers. Its nodes neither ally nor react, so backing would change nothing. */
export const labModesOf = ({ id, modes }: FamilyModule): string[] =>
  modes.filter((_, mode) => !isBacked({ family: id, mode }))
