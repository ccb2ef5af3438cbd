/**
 * Returns something that a scene's scripted run always contains. If a change to the simulator has removed it,
 * the error says what is missing.
 * @param what completes "The scene needs …"
 */
export function required<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new Error(`The scene needs ${what}, but its run has none.`)
  return value
}

/** Returns the settings that belong to the option of the scene's control that the learner has chosen. */
export const settingsFor = <T>(option: string, settings: Readonly<Record<string, T>>): T =>
  required(settings[option], `settings for the option "${option}"`)
