/** Validation messages for number inputs. */
import { plural } from './en'

export const numberText = {
  ambiguous: (typed: string, one: string, other: string) => `“${typed}” can mean ${one} or ${other}. Type the one that you mean.`,
  bounds: (places: number, least: string, most: string) =>
    places === 0 ? `This is a whole number from ${least} to ${most}.` : `This is a number from ${least} to ${most}, with at most ${plural(places, 'decimal')}.`,
  amount: 'The amount is a number above zero, with at most three decimals, such as 2.5.'
}
