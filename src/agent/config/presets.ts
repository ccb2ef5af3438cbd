/**
 * The names of the four preset configurations. Each one is a file, `public/agents/<name>.toml`,
 * which the page parses like a file supplied by the user.
 */

export const PRESETS = ['basic', 'meme', 'social', 'performance'] as const
export type PresetName = (typeof PRESETS)[number]

/** The scripts that a lone entry meets in a match, weakest first. Each is a file, `public/agents/<name>.js`. */
export const HOUSE_AGENTS = ['yes', 'wanderer', 'copier', 'tracker', 'forecaster'] as const

export const SLOW_HOUSE_AGENTS = ['sitter', 'joiner', 'stepper', 'planner', 'broker'] as const

/** The example scripts of each level: its house agents, and one that shows what a script can do in a room. */
export const EXAMPLES = { 1: [...HOUSE_AGENTS, 'attentive'], 2: [...SLOW_HOUSE_AGENTS, 'attentive'] } as const
export type ExampleName = (typeof EXAMPLES)[1 | 2][number]
