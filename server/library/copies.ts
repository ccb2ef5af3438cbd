/** Recognises a copy of a bundled reference or solution, whatever its comments, spacing and names. */
import { tokenizer, tokTypes } from 'acorn'
import type { Exercise } from '../../src/bridge/exercises'
import { readBundledProtocols } from '../bundledProtocols'

/** The tokens in a phrase, which is about a line of code. Shorter phrases occur in every protocol. */
const PHRASE_TOKENS = 8
/** The share of an original's phrases that a copy has. For a short original, the match must be closer. */
const COPIED_SHARE = { long: 0.7, short: 0.9 }
/** An original is short if it adds fewer phrases than this to the starter code. A student may then match it by chance. */
const SHORT_PHRASES = 100
/** An original that adds fewer phrases than this is as good as part of the starter code. */
const MIN_PHRASES = 20
/** What formatters and habits change. */
const STYLE = /^(?:[;,(){}]|let|const|var)$/

/** A variable or a string begins with `$`. Keys are left out, because renaming turns `{ a }` into `{ a: b }`. */
function tokensOf(source: string): string[] {
  const tokens: string[] = []
  try {
    for (const { type, start, end } of tokenizer(source, { ecmaVersion: 'latest', sourceType: 'module' })) {
      const [text, previous] = [source.slice(start, end), tokens.at(-1)]
      if (type === tokTypes.colon && /^[{,]$/.test(tokens.at(-2) ?? '')) tokens.pop()
      else if (previous === '.' || previous === '?.') tokens.push(text === 'disk' ? text : 'property')
      else if (type === tokTypes.string) tokens.push(`$'${text.slice(1, -1)}`)
      else if (type === tokTypes.name && text !== 'let') tokens.push(`$${text}`)
      else tokens.push(type === tokTypes.num ? '0' : text)
    }
  } catch {
    // The search reports the syntax error.
  }
  return tokens.filter(token => !STYLE.test(token))
}

/** A name stands for its first place in the phrase, which renaming does not change. */
function phrasesOf(source: string): Set<string> {
  const tokens = tokensOf(source)
  return new Set(
    tokens.slice(PHRASE_TOKENS - 1).map((_, start) => {
      const phrase = tokens.slice(start, start + PHRASE_TOKENS)
      return phrase.map(token => (token.startsWith('$') ? `$${phrase.indexOf(token)}` : token)).join(' ')
    })
  )
}

/**
 * Code that the students were given is no evidence.
 * @param given the exercise, or an assignment's starter code
 * @returns a function that gives a sentence for a copy, and otherwise null
 */
export function copyFinder(given: Exercise | string = ''): (source: string) => string | null {
  const files = readBundledProtocols()
  const store = files.get('store.js')!
  const starters = [
    typeof given === 'string' ? given : (files.get(`exercises/${given.startsFrom}.solution.js`) ?? ''),
    // This starter ends with the store's Raft.
    typeof given !== 'string' && given.id === 'replicate' ? store.slice(store.indexOf('function reply(')) : ''
  ]
  const isStarter = (path: string): boolean => path.startsWith('exercises/') && !path.endsWith('.solution.js')
  for (const [path, text] of files) if (isStarter(path)) starters.push(text)
  const known = new Set(starters.flatMap(starter => [...phrasesOf(starter)]))
  const originals = [...files].flatMap(([path, text]) => {
    const all = [...phrasesOf(text)]
    const telling = all.filter(phrase => !known.has(phrase))
    const name = path.replace(/^exercises\/(.*)\.solution\.js$/, 'solution of “$1”').replace(/.*\.js$/, 'reference $&')
    return telling.length < MIN_PHRASES ? [] : { name, all, telling, isShort: telling.length < SHORT_PHRASES }
  })

  return source => {
    const phrases = phrasesOf(source)
    const shareOf = (wanted: string[]): number => wanted.filter(phrase => phrases.has(phrase)).length / wanted.length
    const [closest] = originals
      .filter(({ all }) => shareOf(all) >= COPIED_SHARE.long)
      .filter(({ telling, isShort }) => shareOf(telling) >= COPIED_SHARE[isShort ? 'short' : 'long'])
      .sort((a, b) => shareOf(b.all) - shareOf(a.all))
    if (closest === undefined) return null
    const doubt = closest.isShort ? ' That needs so little new code that it may be chance.' : ''
    return `It looks like a copy of the bundled ${closest.name}.${doubt}`
  }
}
