/**
 * The names of the four preset configurations. Each one is a file, `public/agents/<name>.toml`,
 * which the page parses like a file supplied by the user.
 */

export const PRESETS = ['basic', 'meme', 'social', 'performance'] as const
export type PresetName = (typeof PRESETS)[number]

/** The scripts that a lone entry meets in a match, weakest first. Each is a file, `public/agents/<name>.js`. */
export const HOUSE_AGENTS = ['yes', 'wanderer', 'copier', 'tracker', 'forecaster'] as const

/** The example scripts: the house agents, and one that shows what a script can do in a room. */
export const EXAMPLES = [...HOUSE_AGENTS, 'attentive'] as const
export type ExampleName = (typeof EXAMPLES)[number]
