/**
 * Turns a script's view into the text that the sandbox reads. Parsing a whole view takes longer than most scripts run,
 * so its lists are set apart, and the sandbox parses each one only if the script reads it.
 */
import type { ScriptView } from '#agent/script/view'

/** The agents of a match share most lists, which are then converted once. */
const texts = new WeakMap<readonly unknown[], string>()

/**
 * @returns a line of JSON, followed by the JSON of the lists. The line has the seed of `Math.random`, the view with its
 *   lists emptied, and for each list its place in the view and its range in the rest of the text.
 */
export function packView(view: ScriptView): string {
  const places: [section: string | null, key: string, start: number, end: number][] = []
  let lists = ''
  const withoutLists = (object: object, section: string | null): object =>
    Object.fromEntries(
      Object.entries(object).map(([key, value]: [string, unknown]) => {
        if (key === 'memory' || typeof value !== 'object' || value === null) return [key, value]
        if (!Array.isArray(value)) return [key, section === null ? withoutLists(value, key) : value]
        if (value.length === 0) return [key, value]
        const text = texts.get(value) ?? JSON.stringify(value)
        texts.set(value, text)
        places.push([section, key, lists.length, lists.length + text.length])
        lists += text
        return [key, []]
      })
    )
  const emptied = withoutLists(view, null)
  return `${JSON.stringify([seedOf(view), emptied, places])}\n${lists}`
}

/** The lab's custom rules run for no agent, so their view has only the head. */
const seedOf = ({ head, me }: Pick<ScriptView, 'head'> & Partial<ScriptView>): string => (me?.key ?? '') + head.hash
