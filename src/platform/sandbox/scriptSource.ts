/** Lets an agent's script be written as a module, as editors expect. No line moves. */
import { GenerationMap } from '#core/generationMap'
import { applyEdits, withoutExports } from '#workbench/module'
import { parseShallowModule } from '#workbench/shallowParser'

export interface PlainScript {
  readonly body: string
  /** The variable that holds `decide`. */
  readonly decide: string
}

/** A match calls up to a hundred scripts in turn. */
const converted = new GenerationMap<string, PlainScript>(256)

/** A module that cannot be converted stays as it is, so that the interpreter names the line at fault. */
export function plainScriptOf(source: string): PlainScript {
  if (!/\bexport\b/.test(source)) return { body: source, decide: 'decide' }
  const script = converted.get(source) ?? convert(source)
  converted.set(source, script)
  return script
}

function convert(source: string): PlainScript {
  const program = parseShallowModule(source)
  const plain = program && withoutExports(source, program, ['decide'])
  if (plain && !('code' in plain))
    return { body: applyEdits(source, plain.edits), decide: plain.exports.get('decide')! }
  // The interpreter would stop at the first `export`, which is not what is wrong.
  const body = source.replace(/^([ \t]*)export(?=\s+(?:function|const|let|var|class)\b)/gm, '$1')
  const list = /\bexport\s*\{\s*(?:([\w$]+)\s+as\s+)?decide\s*\}/.exec(body)
  return { body: list ? body.replace(list[0], list[0].replace(/[^\n]/g, '')) : body, decide: list?.[1] ?? 'decide' }
}

/** A variable, or a constant that holds a list or an object, that is declared at the start of a line. */
const CHANGEABLE = /^(?:export )?(?:(?:let|var) +([\w$]+)|const +([\w$]+) *= *(?:[[{]|new\b))/gm

/** Returns the top-level variables in which an author might try to keep something. It can miss some. */
export const topLevelVariablesOf = (source: string): string[] =>
  Array.from(source.matchAll(CHANGEABLE), ([, variable, constant]) => variable ?? constant!)
