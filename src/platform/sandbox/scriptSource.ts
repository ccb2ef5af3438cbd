/** Lets an agent's script be written as a module, as editors expect. No line moves. */
import { GenerationMap } from '#core/generationMap'
import { applyEdits, parseModule, withoutExports } from '#workbench/module'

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
  const program = parseModule(source)
  const plain = 'code' in program ? program : withoutExports(source, program, ['decide'])
  if (!('code' in plain)) return { body: applyEdits(source, plain.edits), decide: plain.exports.get('decide')! }
  // The interpreter would stop at the first `export`, which is not what is wrong.
  return { body: source.replace(/^(\s*)export(?=\s+(?:function|const|let|var|class)\b)/gm, '$1'), decide: 'decide' }
}
