/** Agents' files: the release's configurations after a user's edits, and scripts in the sandbox. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { forBoth, load, sourceFile } from './checkouts'
import type { Kind } from './driver'

type Parse = (text: string) => { config: unknown; problems: { severity: string; line?: number }[] }
type Result = { ok: true; json: string } | { ok: false; code: string; line: number | null }
type OpenSandbox = () => Promise<{ run(source: string, view: object): { result: Result } }>
type Validate = (json: string, bounds: object) => { ok: boolean }

export interface AgentFile {
  type: 'toml' | 'script'
  text: string
}

const VALUES = ['0', '1', '0.5', '0,5', '.5', '-1', '1e3', '1_000', '50%', 'true', 'True', '"x"', '“x”', '[]', '']
const EDITS: ((line: string, value: string) => string)[] = [
  (line, value) => line.replace(/=.*/, `= ${value}`),
  () => '',
  line => `${line}\n${line}`,
  line => `\t${line} # mine`,
  line => line.replace(' = ', ': '),
  line => line.replaceAll('"', "'"),
  line => line.replaceAll('_', '-'),
  line => line.toUpperCase()
]
const DECLARATIONS = [
  'function decide(view) {\n  BODY\n}',
  'const decide = view => { BODY }',
  '"use strict"\nvar decide = function (view) { BODY };',
  'async function decide(view) { BODY }',
  'function* decide(view) { BODY }',
  'export function decide(view) { BODY }',
  'function decide(view) { BODY }\nmodule.exports = { decide }',
  'function Decide(view) { BODY }'
]
const STATEMENTS = ['', 'console.log(view.me)', 'view.height = 1', 'Date.now()', 'view.social.memes', 'await 1', 'if (']
const RESULTS = [
  '{}',
  '{ produce: view.height % 2 === 0 }',
  '{ order: "fee", maxTransactions: view.mempool.count }',
  '{ note: `${Math.random()} ${view.me.name}`, memory: { n: (view.memory?.n ?? 0) + 1 } }',
  '{ weights: { technical: 600, social: 300, meme: 100 } }',
  '{ produce: "yes" }',
  '{ prodcue: true }',
  'new Map()',
  'Promise.resolve({ produce: false })',
  '[]',
  'true',
  'false',
  'null',
  ''
]

const ME = { key: 'aa'.repeat(32), name: 'Moth', balance: 5000, active: true, blocksMade: 1, missed: 0 }
const WEIGHTS = { technical: 700, social: 200, meme: 100, extra: 0 }
const BOUNDS = { personality: { weights: WEIGHTS }, spendLeft: 0, maxTransactions: 10 }
const viewAt = (height: number) => ({
  height,
  now: 1000,
  head: { height: height - 1, hash: 'ab'.repeat(32), finalHeight: height - 1, proposer: ME.key, maker: ME.key },
  rules: { family: 'chaos', mode: 'rotation', blockIntervalMs: 1000, slotMs: 500 },
  turn: { rank: 0 },
  mempool: { count: height % 5, bytes: 0, fees: 0, best: [] },
  me: ME,
  agents: [ME],
  peers: 1,
  opinions: [],
  social: null,
  backing: null,
  limits: { maxTransactions: 10, spendLeft: 0, weights: WEIGHTS, weightShift: 200 },
  memory: null
})

function filesOf(release: string): fc.Arbitrary<AgentFile> {
  const folder = sourceFile(release, 'public/agents')
  const shipped = (ending: string): fc.Arbitrary<string> => {
    const names = readdirSync(folder).filter(name => name.endsWith(ending))
    return fc.constantFrom(...names.sort().map(name => readFileSync(join(folder, name), 'utf8')))
  }
  const edits = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...EDITS), fc.constantFrom(...VALUES)), { maxLength: 2 })
  const edited = fc.tuple(shipped('.toml'), edits).map(([text, changes]) => {
    const lines = text.split('\n').filter(line => /^[^#]/.test(line))
    for (const [at, edit, value] of changes) lines[at % lines.length] = edit(lines[at % lines.length] ?? '', value)
    return lines.join('\n')
  })
  const written = fc
    .tuple(fc.constantFrom(...DECLARATIONS), fc.constantFrom(...STATEMENTS), fc.constantFrom(...RESULTS))
    .map(([declaration, statement, result]) => declaration.replace('BODY', () => `${statement}\n  return ${result}`))
  const asSaved = (type: AgentFile['type'], texts: fc.Arbitrary<string>): fc.Arbitrary<AgentFile> =>
    fc
      .tuple(texts, fc.constantFrom('', '\ufeff'), fc.constantFrom('\n', '\r\n'))
      .map(([text, mark, lineBreak]) => ({ type, text: mark + text.replaceAll('\n', lineBreak) }))
  return fc.oneof(asSaved('toml', edited), asSaved('script', fc.oneof(written, written, written, shipped('.js'))))
}

export const agents: Kind<AgentFile> = {
  name: 'agents',
  runs: 2000,
  async open(checkouts) {
    const readers = await forBoth(checkouts, async checkout => {
      const parse = await load<Parse>(checkout, 'src/agent/config/toml.ts', 'parseConfig')
      const validate = await load<Validate>(checkout, 'src/agent/script/decision.ts', 'validateDecision')
      const sandbox = await (await load<OpenSandbox>(checkout, 'src/platform/sandbox/quickjs.ts', 'openSandbox'))()
      // The wording of a problem may change, but not its place.
      return ({ type, text }: AgentFile): unknown => {
        if (type === 'toml') {
          const { config, problems } = parse(text)
          return { config, problems: problems.map(({ severity, line }) => ({ severity, line })) }
        }
        const { result } = sandbox.run(text, viewAt(text.length))
        if (!result.ok) return { script: `${result.code} at line ${result.line}` }
        const decision = validate(result.json, BOUNDS)
        return { script: { json: result.json, decision: decision.ok && decision } }
      }
    })
    return {
      inputs: filesOf(checkouts[0]),
      show: ({ text }) => text,
      observe: async file => ({ results: await forBoth(readers, read => read(file)) })
    }
  }
}
