/**
 * Checks that the troubleshooting table in docs/guides/teaching.md quotes only text that the product
 * shows.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkText } from '#app/i18n/node/connectionCheck'
import { linkProblemText } from '#app/i18n/class/serverLink'
import { root } from '../build/runCommand.ts'

const read = (path: string): string => readFileSync(join(root, path), 'utf8')

/** The folders whose strings reach the page, the terminal or an HTTP response. */
const TEXT_FOLDERS = ['src/app/i18n', 'src/node/views', 'src/classHost/runtime', 'server']

const withoutComments = (source: string): string => source.replaceAll(/^\s*(?:\/\*[\s\S]*?\*\/|\/\/.*)/gm, '')

const productText = [
  read('index.html').replaceAll(/\s+/g, ' '),
  ...TEXT_FOLDERS.flatMap(folder =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter(path => path.endsWith('.ts') && !/\.test\.|^testing/.test(path))
      .flatMap(path => withoutComments(read(join(folder, path))).split('\n'))
  )
]

/** Quotations are in italics. */
const quotationsIn = (markdown: string): string[] =>
  [...markdown.matchAll(/(?<!\*)\*([^*|\n]+)\*(?!\*)/g)].map(([, quotation]) => quotation!)

/** An ellipsis stands for a value, such as an address. The other parts must be in one message. */
function isShown(quotation: string): boolean {
  const parts = quotation.split('…').map(part => RegExp.escape(part.trim()))
  const pattern = new RegExp(parts.join('.*'))
  return productText.some(line => pattern.test(line))
}

const section = read('docs/guides/teaching.md').split('\n## Troubleshooting\n')[1]!.split('\n## ')[0]!
const quotations = quotationsIn(section)

describe('the troubleshooting table', () => {
  it('quotes only messages and labels that the product shows', () => {
    expect(quotations).toContain(checkText.again)
    expect(quotations.filter(quotation => !isShown(quotation))).toEqual([])
  })

  it('has a row for every cause of a missing link to the server', () => {
    const symptoms = section.split('\n').flatMap(row => quotationsIn(row.split('|')[1] ?? ''))
    const isListed = (cause: string): boolean =>
      symptoms.some(symptom => symptom.length > 20 && cause.includes(symptom))
    expect(Object.values(linkProblemText).filter(({ cause }) => !isListed(cause))).toEqual([])
  })

  it('notices a quotation that the product does not show', () => {
    expect(isShown('The class is not served at …')).toBe(true)
    expect(isShown('The class is not offered at …')).toBe(false)
  })
})
