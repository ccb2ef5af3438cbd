/** Remembers the options that this tab's student has chosen. The class does not send them back. */
let latest: { networkId: string; options: Map<number, number> } | null = null

/**
 * Returns the chosen option for each question id in this room. The map outlives the class panel,
 * which is created again when the student switches between voting and watching.
 */
export function predictionsIn(networkId: string): Map<number, number> {
  if (latest?.networkId !== networkId) latest = { networkId, options: new Map() }
  return latest.options
}
