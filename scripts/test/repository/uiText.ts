/** Finds user-facing text in a TypeScript module or a Svelte component. */
import { parse } from 'svelte/compiler'
import ts from 'typescript'

/** A capitalised word followed by another word, or a word that ends a sentence. */
const SENTENCE = /^\p{Lu}[\p{Ll}’]+,? [\p{L}\d]|^A \p{Ll}{2}| \p{Ll}{2,}[.!?…]( |$)/u
/** Four words in a row. Shorter runs of lower-case words are usually CSS classes. */
const PHRASE = /(\p{L}+ ){3}\p{L}{2}/u
const WORD = /\p{L}{2}/u
const TEXT_ATTRIBUTES = new Set(['alt', 'aria-label', 'label', 'placeholder', 'title'])

/** Errors and console messages are written for programmers. A scene's `required` throws its text as an error. */
const isDiagnostic = (node: ts.Node): boolean =>
  (ts.isNewExpression(node) && node.expression.getText().endsWith('Error')) ||
  (ts.isCallExpression(node) && /^(console\.|required$)/.test(node.expression.getText()))

/** Returns a string or template literal's text, with `0` in place of each substitution. */
function literalText(node: ts.Node): string {
  if (ts.isStringLiteralLike(node)) return node.text
  if (!ts.isTemplateExpression(node)) return ''
  return [node.head, ...node.templateSpans.map(span => span.literal)].map(part => part.text).join('0')
}

export function textInScript(source: string): string[] {
  const found: string[] = []
  const visit = (node: ts.Node): void => {
    if (isDiagnostic(node)) return
    const text = literalText(node)
    if (SENTENCE.test(text) || PHRASE.test(text)) found.push(node.getText())
    else ts.forEachChild(node, visit)
  }
  visit(ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest, true))
  return found
}

/** The fields of Svelte's and ESTree's syntax nodes that the search reads. */
interface MarkupNode {
  type?: string
  name?: string
  data?: string
  start: number
  end: number
}

export function textInComponent(source: string): string[] {
  const found: string[] = []
  const visit = (value: unknown, isVisible: boolean): void => {
    if (typeof value !== 'object' || value === null) return
    const { type, name = '', data = '', start, end } = value as MarkupNode
    if (type === 'Attribute' && name === 'generics') return
    if (type === 'Text') {
      if ((isVisible ? WORD : SENTENCE).test(data)) found.push(data.trim())
    } else if (type === 'Program' || type === 'Literal' || type === 'TemplateLiteral') {
      found.push(...textInScript(source.slice(start, end)))
    } else {
      const isHidden = type === 'StyleDirective' || (type === 'Attribute' && !TEXT_ATTRIBUTES.has(name))
      for (const child of Object.values(value)) visit(child, isVisible && !isHidden)
    }
  }
  const { module, instance, fragment } = parse(source, { modern: true })
  visit([module, instance, fragment], true)
  return found
}
