/**
 * Turns a script's view into the texts that the sandbox reads. Parsing a whole view takes longer than most scripts run,
 * so its lists are set apart, and each one enters the sandbox only if the script reads it.
 */
import type { ScriptView } from '#agent/script/view'

export interface PackedView {
  /** The seed of `Math.random`. A dry run gives the same result as the real run, and each agent has its own numbers. */
  readonly seed: string
  /** The JSON of the view without its lists, and of the place of each list. */
  readonly header: string
  readonly lists: readonly (readonly unknown[])[]
}

export function packView(view: ScriptView): PackedView {
  const places: [section: string | null, key: string][] = []
  const lists: unknown[][] = []
  function withoutLists(object: object, section: string | null): object {
    const copy: Record<string, unknown> = { ...object }
    for (const key in copy) {
      const value = copy[key]
      if (key === 'memory' || typeof value !== 'object' || value === null) continue
      if (!Array.isArray(value)) copy[key] = section === null ? withoutLists(value, key) : value
      else if (value.length > 0) {
        places.push([section, key])
        lists.push(value)
        copy[key] = 0
      }
    }
    return copy
  }
  const emptied = withoutLists(view, null)
  return { seed: seedOf(view), header: JSON.stringify([emptied, places]), lists }
}

/** The agents of a match share most lists, which are then converted once. */
const texts = new WeakMap<readonly unknown[], string>()

export function jsonOfList(list: readonly unknown[]): string {
  const text = texts.get(list) ?? JSON.stringify(list)
  texts.set(list, text)
  return text
}

/** The lab's custom rules run for no agent, so their view has only the head. */
const seedOf = ({ head, me }: Pick<ScriptView, 'head'> & Partial<ScriptView>): string => (me?.key ?? '') + head.hash
