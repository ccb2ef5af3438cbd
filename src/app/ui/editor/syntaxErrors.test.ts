import { javascript } from '@codemirror/lang-javascript'
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import { expect, it } from 'vitest'
import { syntaxErrorLines } from './syntaxErrors.ts'

const opened = (doc: string) => EditorState.create({ doc, extensions: javascript() })
function parsed(doc: string): EditorState {
  const state = opened(doc)
  ensureSyntaxTree(state, doc.length, Infinity)
  return state.update().state
}

it('does not take the end of an unfinished parse for an error', () => {
  // A new editor parses only the start of a long text.
  const source = `function start(node) {\n${'  node.broadcast({ value: 1 })\n'.repeat(200)}}\n`
  const state = opened(source)
  expect(syntaxTree(state).length).toBeLessThan(source.length)
  expect(syntaxErrorLines(state)).toEqual([])
  expect(syntaxErrorLines(parsed(source))).toEqual([])
})

it.each([
  ['let a = 1\nlet b = )\n', 2],
  ['let a = )\n// A comment.\n\n  ', 1],
  ['function start() {\n  return 1', 2]
])('finds the error in %j on line %i', (source, line) => {
  expect(syntaxErrorLines(parsed(source))[0]).toBe(line)
})
