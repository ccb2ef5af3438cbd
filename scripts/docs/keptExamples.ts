/**
 * A real server answers with other keys, hashes and times in every run. This keeps the examples that the API page
 * already has, so that regenerating it changes only what has changed in the API.
 */

const EXAMPLE = /```(json|text)\n([^]+?)```/g
/** The fields whose values belong to the release, not to the run. */
const FIXED_FIELDS = ['version', 'rules']

/** An empty list or a null hides what is below it, and which of them are empty depends on the moment. */
function haveSameForm(a: unknown, b: unknown): boolean {
  if (a === null || b === null || a === undefined || b === undefined) return true
  if (typeof a !== 'object' || typeof b !== 'object') return typeof a === typeof b
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b) && haveSameForm(a[0], b[0])
  const others = new Map(Object.entries(b))
  if (Object.keys(a).sort().join() !== [...others.keys()].sort().join()) return false
  return Object.entries(a).every(([name, value]) =>
    FIXED_FIELDS.includes(name) && typeof value !== 'object'
      ? value === others.get(name)
      : haveSameForm(value, others.get(name))
  )
}

const withoutNumbers = (text: string): string => text.replaceAll(/\b[0-9a-f]+\b/g, '0')

/**
 * @param section a freshly rendered section, which starts with its heading
 * @param previous the whole page as it was
 */
export function keepExamples(section: string, previous: string): string {
  const heading = section.slice(0, section.indexOf('\n') + 1)
  const previousSection = previous.split(heading)[1]?.split('\n## ')[0] ?? ''
  const previousExamples = [...previousSection.matchAll(EXAMPLE)]
  return section.replaceAll(EXAMPLE, (example, language: string, body: string) => {
    const [kept, keptLanguage, keptBody = ''] = previousExamples.shift() ?? []
    if (kept === undefined || keptLanguage !== language) return example
    const isUnchanged =
      language === 'json'
        ? haveSameForm(JSON.parse(keptBody), JSON.parse(body))
        : withoutNumbers(keptBody) === withoutNumbers(body)
    return isUnchanged ? kept : example
  })
}
