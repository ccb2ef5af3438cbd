import type { Problem } from '#agent/config/toml'

/** A configuration problem or script syntax error that an editor highlights. */
export type EditorProblem = Omit<Problem, 'key'>
