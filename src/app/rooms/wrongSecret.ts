/** The codes with which the server refuses a secret, as opposed to a request. */
const WRONG_SECRET = new Set(['not-operator', 'unknown-link'])

export const isWrongSecret = ({ code }: { code: string }): boolean => WRONG_SECRET.has(code)
