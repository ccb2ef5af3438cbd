/** Validation messages for number inputs. */
import { plural } from '../en.ts'

export const numberText = {
  ambiguous: (typed: string, one: string, other: string) =>
    `“${typed}” could mean ${one} or ${other}. Enter the one that you mean.`,
  bounds: (places: number, min: string, max: string) =>
    places === 0
      ? `Enter a whole number from ${min} to ${max}.`
      : `Enter a number from ${min} to ${max}, with at most ${plural(places, 'decimal place')}.`,
  amount: 'Enter an amount above zero with at most three decimal places, such as 2.5.'
}
