/**
 * Turns a script's view into the texts that the sandbox reads. Parsing a whole view takes longer than most scripts run,
 * so its lists are set apart, and each one enters the sandbox only if the script reads it.
 */
import type { ScriptView } from '#agent/script/view'

export interface PackedView {
  /** The seed of `Math.random`. A dry run gives the same result as the real run, and each agent has its own numbers. */
  readonly seed: string
  /** The JSON of the view with its lists emptied, and of the place of each list. */
  readonly header: string
  /** The JSON of each list. */
  readonly lists: readonly string[]
}

/** The agents of a match share most lists, which are then converted once. */
const texts = new WeakMap<readonly unknown[], string>()

export function packView(view: ScriptView): PackedView {
  const places: [section: string | null, key: string, length: number][] = []
  const lists: string[] = []
  const withoutLists = (object: object, section: string | null): object =>
    Object.fromEntries(
      Object.entries(object).map(([key, value]: [string, unknown]) => {
        if (key === 'memory' || typeof value !== 'object' || value === null) return [key, value]
        if (!Array.isArray(value)) return [key, section === null ? withoutLists(value, key) : value]
        if (value.length === 0) return [key, value]
        const text = texts.get(value) ?? JSON.stringify(value)
        texts.set(value, text)
        places.push([section, key, text.length])
        lists.push(text)
        return [key, []]
      })
    )
  const emptied = withoutLists(view, null)
  return { seed: seedOf(view), header: JSON.stringify([emptied, places]), lists }
}

/** The lab's custom rules run for no agent, so their view has only the head. */
const seedOf = ({ head, me }: Pick<ScriptView, 'head'> & Partial<ScriptView>): string => (me?.key ?? '') + head.hash
