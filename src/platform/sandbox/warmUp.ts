/**
 * Engines compile WebAssembly lazily, so the interpreter's first run is far slower than later
 * ones, most of all in WebKit. The warm-up pays that cost before any script is timed.
 */
import type { ScriptView } from '#agent/script/view'
import type { Sandbox } from './quickjs.ts'

/** Uses the syntax and the built-ins that agent scripts commonly use. */
const SOURCE = `function decide({ head }) {
  const rows = Array.from({ length: 64 }, (_, i) => ({ id: head.hash + i, score: Math.floor(Math.random() * 100), tags: ['a', \`b\${i % 4}\`] }))
  const best = rows.filter(({ score }) => score > 10).sort((a, b) => b.score - a.score).slice(0, 8)
  const scores = new Map(best.map(row => [row.id, row.score]))
  const tags = [...new Set(rows.flatMap(row => row.tags))]
  let sum = rows.reduce((max, row) => Math.max(max, row.score), 0)
  for (const [id, score] of scores) if (/^\\w+$/.test(id)) sum += score / 3
  return { ...Object.fromEntries(scores), sum, note: tags.join(', '), found: rows.find(row => row.tags.includes('b3'))?.id ?? null }
}`

export function warmUp(sandbox: Sandbox): void {
  const { result } = sandbox.run(SOURCE, { head: { hash: 'warm' } } as ScriptView)
  if (!result.ok) throw new Error(`the interpreter failed its self-test (${result.message})`)
}
