/**
 * The names of the four preset configurations. Each one is a file, `public/agents/<name>.toml`,
 * which the page parses like a file supplied by the user.
 */

export const PRESETS = ['basic', 'meme', 'social', 'performance'] as const
export type PresetName = (typeof PRESETS)[number]

/** The names of the ready-to-run example scripts, `public/agents/<name>.js`. */
export const EXAMPLES = [
  'grinder',
  'loyal-ally',
  'drama-queen',
  'tit-for-tat',
  'poet',
  'diplomat',
  'attentive'
] as const
export type ExampleName = (typeof EXAMPLES)[number]
