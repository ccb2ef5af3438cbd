/** Replaces the spaces within formulas and before units, so that a line never breaks there. */
export const nonBreaking = (text: string): string =>
  text.replace(/ ([−+×≥>=]) /g, '\u00a0$1\u00a0').replace(/(\d) (%|m?s\b)/g, '$1\u00a0$2')
