/**
 * The attributes of a field for keys, addresses or code, which a phone's keyboard must not change.
 * On iOS, `spellcheck` turns off curly quotes and dashes, but only `autocorrect` stops words being replaced.
 */
export const VERBATIM = { autocapitalize: 'off', autocomplete: 'off', autocorrect: 'off', spellcheck: false } as const
