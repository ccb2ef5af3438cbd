/** Finds the syntax errors in an editor's text. */
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'

/** The most lines listed. Later errors are usually caused by the first one. */
const MAX_LINES = 5

/**
 * Returns the numbers of the lines with a syntax error, or none while the parse is unfinished.
 * CodeMirror parses in time slices, and an unfinished tree has an error node where it stops.
 */
export function syntaxErrorLines(state: EditorState): number[] {
  const tree = syntaxTree(state)
  if (tree.length < state.doc.length) return []
  const lines = new Set<number>()
  tree.iterate({
    enter: ({ type, from }) => {
      if (type.isError && lines.size < MAX_LINES) lines.add(state.doc.lineAt(from).number)
    }
  })
  return [...lines]
}
