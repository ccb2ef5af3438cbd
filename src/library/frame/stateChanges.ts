/** Says what an action has changed, because two states in JSON look alike at a glance. */

/** The most changes that are listed for one action. */
const MAX_CHANGES = 8
/** The most characters of a value in a change. It holds a small record with a key or two. */
const MAX_VALUE_LENGTH = 240

const isContainer = (value: unknown): value is object => typeof value === 'object' && value !== null

function brief(value: unknown): string {
  const json = value === undefined ? 'nothing' : JSON.stringify(value)
  return json.length > MAX_VALUE_LENGTH ? `${json.slice(0, MAX_VALUE_LENGTH)}…` : json
}

function* changesAt(path: string, before: unknown, after: unknown): Generator<string> {
  if (isContainer(before) && isContainer(after) && Array.isArray(before) === Array.isArray(after)) {
    const earlier = new Map<string, unknown>(Object.entries(before))
    const later = new Map<string, unknown>(Object.entries(after))
    for (const key of new Set([...earlier.keys(), ...later.keys()]))
      yield* changesAt(Array.isArray(after) ? `${path}[${key}]` : `${path}.${key}`, earlier.get(key), later.get(key))
  } else if (before !== after) {
    yield `${path}: ${brief(before)} → ${brief(after)}`
  }
}

/** Returns a line for each changed value, such as `state.price: 1 → 2`. */
export function stateChanges(beforeJson: string, afterJson: string): string {
  const lines: string[] = []
  for (const change of changesAt('state', JSON.parse(beforeJson), JSON.parse(afterJson))) {
    if (lines.length === MAX_CHANGES) return [...lines, '…'].join('\n')
    lines.push(change)
  }
  return lines.join('\n')
}
