/** Recognises a copy of a bundled reference or solution, whatever its comments, spacing and names, or if it is minified. */
import { tokenizer, tokTypes } from 'acorn'
import type { TokenType } from 'acorn'
import type { Exercise } from '#shared/workbench/exercises'
import { readBundledProtocols } from '../packageFiles.ts'
import { inCallOrder } from './callOrder.ts'

/** The tokens in a phrase, which is about a line of code. Shorter phrases occur in every protocol. */
const PHRASE_TOKENS = 8
/** The share of an original's phrases that a copy has. For a short original, the match must be closer. */
const COPIED_SHARE = { long: 0.7, short: 0.9 }
/** An original is short if it adds fewer phrases than this to the starter code. A student may then match it by chance. */
const SHORT_PHRASES = 100
/** An original that adds fewer phrases than this is as good as part of the starter code. */
const MIN_PHRASES = 20
/** The hints of the first exercise dictate its two lines, so every honest student writes this file. */
const ONLY_ANSWER = 'exercises/leader.solution.js'
/** The properties and strings in a phrase of an outline, which is about a line of code too. */
const OUTLINE_TOKENS = 4
/** What formatters and habits change. */
const STYLE = /^(?:[;,(){}]|let|const|var)$/

/** Returns the tokens up to the first syntax error, which the search reports. */
function scan(source: string): { type: TokenType; text: string }[] {
  const tokens = []
  try {
    for (const { type, start, end } of tokenizer(source, { ecmaVersion: 'latest', sourceType: 'module' }))
      tokens.push({ type, text: source.slice(start, end) })
  } catch {
    // What came before the error can still be a copy.
  }
  return tokens
}

const isDot = (text?: string): boolean => text === '.' || text === '?.'

/** A variable or a string begins with `$`. Keys are left out, because renaming turns `{ a }` into `{ a: b }`. */
function tokensOf(source: string): string[] {
  const tokens: string[] = []
  for (const { type, text } of scan(source)) {
    const endsKey = type === tokTypes.colon && /^[{,]$/.test(tokens.at(-2) ?? '')
    if (endsKey) tokens.pop()
    else if (isDot(tokens.at(-1))) tokens.push(text === 'disk' ? text : 'property')
    else if (type === tokTypes.string) tokens.push(`$'${text.slice(1, -1)}`)
    else if (type === tokTypes.name && text !== 'let') tokens.push(`$${text}`)
    else tokens.push(type === tokTypes.num ? '0' : text)
  }
  return tokens.filter(token => !STYLE.test(token))
}

/** Returns every run of this many neighbouring tokens. */
const runsOf = (tokens: string[], length: number): string[][] =>
  tokens.slice(length - 1).map((_, start) => tokens.slice(start, start + length))

/** Returns the phrases of a source in one of the two ways that are compared. */
type Reading = (source: string) => Set<string>

/** Survives renaming, because a name stands for its first place in the phrase. */
const structureOf: Reading = source => {
  const anonymous = (phrase: string[]): string[] =>
    phrase.map(token => (token.startsWith('$') ? `$${phrase.indexOf(token)}` : token))
  return new Set(runsOf(tokensOf(source), PHRASE_TOKENS).map(phrase => anonymous(phrase).join(' ')))
}

/** Survives a minifier, which rewrites and moves the statements but must keep the properties and strings. */
const outlineOf: Reading = source => {
  const kept = scan(inCallOrder(source)).flatMap(({ type, text }, i, tokens) => {
    if (type === tokTypes.string) return text.slice(1, -1)
    return type === tokTypes.template || isDot(tokens[i - 1]?.text) ? text : []
  })
  // For older browsers, `disk.vote ??= null` is rewritten so that it names the property twice.
  const outline = kept.filter((text, i) => text !== kept[i - 1])
  return new Set(runsOf(outline, OUTLINE_TOKENS).map(phrase => phrase.join(' ')))
}

/** Returns the code that the students were given, which is no evidence of copying. */
function startersOf(files: Map<string, string>, given: Exercise | string): string[] {
  const isStarter = (path: string): boolean => path.startsWith('exercises/') && !path.endsWith('.solution.js')
  const starters = [...files].flatMap(([path, text]) => (isStarter(path) ? text : []))
  if (typeof given === 'string') return [...starters, given]
  const store = files.get('store.js') ?? ''
  // This exercise's starter ends with the store's Raft.
  const raft = store.slice(store.indexOf('function reply('))
  if (given.id === 'replicate') starters.push(`${files.get('exercises/replicate.part.js')}\n${raft}`)
  return [...starters, files.get(`exercises/${given.startsFrom}.solution.js`) ?? '']
}

/** `telling` are the phrases of a bundled file that no starter has. */
function originalsBy(read: Reading, files: Map<string, string>, starters: string[]) {
  const known = new Set(starters.flatMap(starter => [...read(starter)]))
  return [...files].map(([path, text]) => {
    const all = [...read(text)]
    return { path, all, telling: all.filter(phrase => !known.has(phrase)) }
  })
}

function describeCopy(path: string, isShort: boolean): string {
  const exercise = /^exercises\/(.*)\.solution\.js$/.exec(path)?.[1]
  const name = exercise === undefined ? `reference ${path}` : `solution of “${exercise}”`
  const doubt = isShort ? ' That needs so little new code that it may be chance.' : ''
  return `It looks like a copy of the bundled ${name}.${doubt}`
}

/**
 * @param given the exercise, or an assignment's starter code
 * @returns a function that gives a sentence for a copy, and otherwise null
 */
export function copyFinder(given: Exercise | string = ''): (source: string) => string | null {
  const files = readBundledProtocols()
  const starters = startersOf(files, given)
  const structures = originalsBy(structureOf, files, starters)
  const outlines = originalsBy(outlineOf, files, starters)
  const addedPhrases = new Map(structures.map(({ path, telling }) => [path, telling.length]))
  const addsFewerThan = (path: string, phrases: number): boolean => (addedPhrases.get(path) ?? 0) < phrases

  function closestOf(originals: typeof structures, phrases: Set<string>): string | undefined {
    const shareOf = (wanted: string[]): number => wanted.filter(phrase => phrases.has(phrase)).length / wanted.length
    const copied = originals.filter(({ path, all, telling }) => {
      if (path === ONLY_ANSWER || addsFewerThan(path, MIN_PHRASES)) return false
      const needed = addsFewerThan(path, SHORT_PHRASES) ? COPIED_SHARE.short : COPIED_SHARE.long
      return shareOf(all) >= COPIED_SHARE.long && shareOf(telling) >= needed
    })
    return copied.sort((a, b) => shareOf(b.all) - shareOf(a.all))[0]?.path
  }

  return source => {
    const path = closestOf(structures, structureOf(source)) ?? closestOf(outlines, outlineOf(source))
    return path === undefined ? null : describeCopy(path, addsFewerThan(path, SHORT_PHRASES))
  }
}
