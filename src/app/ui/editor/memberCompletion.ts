/** Completes the members of an object that the sandbox passes to the user's code. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import { completionPath, javascriptLanguage } from '@codemirror/lang-javascript'
import type { Extension } from '@codemirror/state'

export interface ObjectHelp {
  /** The name under which the code knows the object. */
  name: string
  /** Each member, with its parameters if it is a method, and one line of help. */
  members: readonly (readonly [signature: string, help: string])[]
}

export function memberCompletion({ name, members }: ObjectHelp): Extension {
  const options = members.map(([signature, info]) => {
    const label = signature.split('(')[0]!
    return { label, detail: signature.slice(label.length), info }
  })
  function complete(context: CompletionContext): CompletionResult | null {
    const typed = completionPath(context)
    if (typed?.path.join('.') !== name) return null
    return { from: context.pos - typed.name.length, options, validFor: /^\w*$/ }
  }
  return [autocompletion({ icons: false }), javascriptLanguage.data.of({ autocomplete: complete })]
}
