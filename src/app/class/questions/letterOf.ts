/** Returns the letter by which the screens show an answer. */
export const letterOf = (option: number): string => String.fromCharCode('A'.charCodeAt(0) + option)
