/**
 * Checks that the rules in config/dependency-cruiser.ts allow and reject the intended imports.
 * @module-tag slow
 */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { cruise, type ICruiseOptions, type ICruiseResult } from 'dependency-cruiser'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import rules from '../../../config/dependency-cruiser.ts'
import { portableRelative } from '../../build/portablePath.ts'

/** Packages that the cases import. The test creates a stub for each. */
const PACKAGES = [
  '@chainsafe/ssz',
  '@noble/hashes',
  '@noble/ed25519',
  'libp2p',
  '@libp2p/noise',
  'idb',
  'comlink',
  'classic-level',
  'svelte',
  'chess.js'
]

/** Files that the cases import. The test creates a stub for each. */
const TARGETS = [
  'src/core/schema.ts',
  'src/core/engine.ts',
  'src/core/encoding/bytes.ts',
  'src/core/crypto/field.ts',
  'src/core/crypto/insecureSigner.ts',
  'src/core/families/midnight/rules.ts',
  'src/core/families/chaos/rules.ts',
  'src/agent/producer.ts',
  'src/node/ports.ts',
  'src/node/full/nodeCore.ts',
  'src/node/base/messages.ts',
  'src/node/runtime/nodeRuntime.ts',
  'src/node/clock.ts',
  'src/node/storage/store/transaction.ts',
  'src/sim/engine/simulation.ts',
  'src/platform/browser/rtcBroker.ts',
  'src/platform/server/http.ts',
  'src/platform/server/output.ts',
  'src/shared/views/status.ts',
  'src/shared/api.ts',
  'src/shared/workers/client.ts',
  'src/shared/lab/lab.ts',
  'src/app/glyphs.ts',
  'src/app/lab/levels/levels.ts',
  'src/classHost/roster.ts',
  'src/tab/nodeService.ts',
  'workers/node.worker.ts',
  'server/startError.ts',
  'server/room/openRoom.ts',
  'server/listener/frontServer.ts',
  'server/cli/options/flags.ts',
  'server/cli/main.ts'
]

/**
 * Each case lists the importing file, the target, the kind of import and the rule that must reject
 * it (null if it is allowed).
 */
const CASES: [from: string, to: string, kind: 'value' | 'type', rule: string | null][] = [
  ['src/core/a.ts', 'src/core/engine.ts', 'value', null],
  ['src/core/a.ts', '@noble/hashes', 'value', null],
  ['src/core/a.ts', '@chainsafe/ssz', 'value', null],
  ['src/core/a.ts', 'libp2p', 'value', 'core'],
  ['src/core/a.ts', 'node:fs', 'value', 'core'],
  ['src/core/a.ts', 'src/node/ports.ts', 'type', 'core'],
  ['src/core/a.ts', 'src/core/families/chaos/rules.ts', 'value', 'no-family-import-in-core'],
  ['src/core/families/registry.ts', 'src/core/families/chaos/rules.ts', 'value', null],
  ['src/core/families/midnight/a.ts', 'src/core/engine.ts', 'value', null],
  ['src/core/families/midnight/a.ts', 'src/core/families/midnight/rules.ts', 'value', null],
  ['src/core/families/midnight/a.ts', 'src/core/families/chaos/rules.ts', 'type', 'no-cross-family-import'],
  ['src/core/crypto/secretKey.ts', 'src/core/crypto/field.ts', 'value', 'secret-keys-use-library-curve'],
  ['src/sim/a.ts', 'src/core/crypto/insecureSigner.ts', 'value', null],
  ['src/node/a.ts', 'src/core/crypto/insecureSigner.ts', 'value', 'insecure-signer-is-for-simulations'],
  ['src/tab/a.ts', 'src/core/crypto/insecureSigner.ts', 'value', 'insecure-signer-is-for-simulations'],
  ['server/a.ts', 'src/core/crypto/insecureSigner.ts', 'value', 'insecure-signer-is-for-simulations'],
  ['src/agent/a.ts', 'src/core/schema.ts', 'value', null],
  ['src/agent/a.ts', 'src/shared/views/status.ts', 'type', null],
  ['src/agent/a.ts', 'src/core/engine.ts', 'type', null],
  ['src/agent/a.ts', 'src/core/engine.ts', 'value', 'agent-types-only'],
  ['src/agent/a.ts', 'src/node/full/nodeCore.ts', 'type', 'agent'],
  ['src/node/a.ts', 'src/agent/producer.ts', 'value', null],
  ['src/node/a.ts', 'src/core/engine.ts', 'value', null],
  ['src/node/a.ts', 'src/shared/views/status.ts', 'type', null],
  ['src/node/a.ts', 'src/shared/api.ts', 'type', null],
  ['src/node/a.ts', 'src/shared/api.ts', 'value', 'node-types-only'],
  ['src/node/a.ts', 'src/shared/workers/client.ts', 'type', 'node'],
  ['src/node/a.ts', 'src/platform/browser/rtcBroker.ts', 'type', 'node'],
  ['src/node/a.ts', 'src/sim/engine/simulation.ts', 'type', 'node'],
  ['src/node/full/a.ts', 'src/node/base/messages.ts', 'value', null],
  ['src/node/full/a.ts', 'src/node/full/nodeCore.ts', 'value', null],
  ['src/node/network/a.ts', 'src/node/full/nodeCore.ts', 'value', 'folder-order'],
  ['src/node/network/a.ts', 'src/node/full/nodeCore.ts', 'type', 'folder-order'],
  ['src/node/network/a.test.ts', 'src/node/full/nodeCore.ts', 'value', null],
  ['src/node/a.ts', 'src/node/base/messages.ts', 'type', 'folder-order'],
  ['src/node/runtime/driver/a.ts', 'src/node/runtime/nodeRuntime.ts', 'type', 'folder-order'],
  ['src/node/unlisted/a.ts', 'src/node/ports.ts', 'type', 'folder-not-in-order'],
  ['src/agent/config/a.ts', 'src/agent/producer.ts', 'type', 'folder-order'],
  ['src/platform/libp2p/a.ts', 'src/platform/browser/rtcBroker.ts', 'type', 'folder-order'],
  ['src/node/storage/store/a.ts', 'src/node/ports.ts', 'value', null],
  ['src/node/storage/store/a.ts', 'src/node/full/nodeCore.ts', 'value', 'store'],
  ['src/node/storage/store/a.ts', 'src/core/engine.ts', 'type', 'store'],
  ['src/sim/a.ts', 'src/node/full/nodeCore.ts', 'value', null],
  ['src/sim/a.ts', 'src/shared/views/status.ts', 'type', null],
  ['src/sim/a.ts', 'src/shared/lab/lab.ts', 'value', null],
  ['src/sim/a.ts', 'src/platform/browser/rtcBroker.ts', 'value', 'sim'],
  ['src/sim/a.ts', 'node:fs', 'value', 'sim'],
  ['src/sim/cli/main.ts', 'node:fs', 'value', null],
  ['src/sim/cli/main.ts', 'src/platform/server/http.ts', 'value', 'sim-drivers'],
  ['src/platform/browser/a.ts', 'src/node/ports.ts', 'value', null],
  ['src/platform/browser/a.ts', 'src/node/clock.ts', 'type', null],
  ['src/platform/browser/a.ts', 'src/node/storage/store/transaction.ts', 'value', null],
  ['src/platform/browser/a.ts', 'libp2p', 'value', null],
  ['src/platform/browser/a.ts', '@libp2p/noise', 'value', null],
  ['src/platform/browser/a.ts', 'idb', 'value', null],
  ['src/platform/browser/a.ts', 'src/core/engine.ts', 'type', null],
  ['src/platform/browser/a.ts', 'src/core/engine.ts', 'value', 'platform-browser-types-only'],
  ['src/platform/browser/a.ts', 'src/node/full/nodeCore.ts', 'value', 'platform-browser'],
  ['src/platform/browser/a.ts', 'node:fs', 'value', 'platform-browser'],
  ['src/platform/browser/a.ts', 'src/platform/server/http.ts', 'value', 'no-server-code-in-browser'],
  ['src/platform/server/a.ts', 'node:fs', 'value', null],
  ['src/platform/server/a.ts', 'classic-level', 'value', null],
  ['src/platform/server/a.ts', 'src/node/storage/store/transaction.ts', 'value', null],
  ['src/platform/server/a.ts', 'src/platform/browser/rtcBroker.ts', 'value', 'platform-server'],
  ['src/shared/a.ts', 'comlink', 'value', null],
  ['src/shared/a.ts', 'src/node/full/nodeCore.ts', 'type', null],
  ['src/shared/a.ts', 'src/node/full/nodeCore.ts', 'value', 'shared-types-only'],
  ['src/shared/a.ts', 'src/app/glyphs.ts', 'value', 'no-import-of-app'],
  ['src/app/a.ts', 'src/shared/views/status.ts', 'value', null],
  ['src/app/a.ts', 'svelte', 'value', null],
  ['src/app/course/lessons/a.ts', 'src/app/lab/levels/levels.ts', 'value', null],
  ['src/app/room/live/a.ts', 'src/app/lab/levels/levels.ts', 'type', 'folder-order'],
  ['src/app/elsewhere/a.ts', 'svelte', 'value', 'folder-not-in-order'],
  ['src/node/runtime/a.ts', 'src/classHost/roster.ts', 'type', 'node'],
  ['src/app/a.ts', 'src/core/engine.ts', 'type', null],
  ['src/app/a.ts', 'src/core/encoding/bytes.ts', 'value', 'app-types-only'],
  ['src/app/a.ts', 'src/platform/browser/rtcBroker.ts', 'value', 'app'],
  ['src/app/a.ts', 'libp2p', 'value', 'app'],
  ['src/app/session/rtcWire.ts', 'src/platform/browser/rtcBroker.ts', 'value', null],
  ['src/tab/a.ts', 'src/node/full/nodeCore.ts', 'value', null],
  ['src/tab/a.ts', 'src/platform/browser/rtcBroker.ts', 'value', null],
  ['src/tab/a.ts', 'src/sim/engine/simulation.ts', 'value', 'tab'],
  ['src/tab/a.ts', 'src/platform/server/http.ts', 'value', 'no-server-code-in-browser'],
  ['src/tab/a.ts', 'src/app/glyphs.ts', 'value', 'no-import-of-app'],
  ['src/app/a.ts', 'src/tab/nodeService.ts', 'value', 'app'],
  ['workers/a.worker.ts', 'src/node/full/nodeCore.ts', 'value', null],
  ['workers/a.worker.ts', 'src/platform/browser/rtcBroker.ts', 'value', null],
  ['workers/a.ts', 'src/node/full/nodeCore.ts', 'value', null],
  ['workers/a.ts', 'src/sim/engine/simulation.ts', 'value', null],
  ['workers/a.ts', 'src/shared/views/status.ts', 'value', null],
  ['workers/a.ts', 'src/app/glyphs.ts', 'type', 'no-import-of-app'],
  ['workers/a.worker.ts', 'src/app/glyphs.ts', 'value', 'no-import-of-app'],
  ['workers/a.worker.ts', 'src/platform/server/http.ts', 'value', 'no-server-code-in-browser'],
  ['server/a.ts', 'src/platform/server/http.ts', 'value', null],
  ['server/a.ts', 'src/shared/views/status.ts', 'type', null],
  ['server/a.ts', 'src/app/glyphs.ts', 'value', 'no-import-of-app'],
  ['server/room/a.ts', 'server/startError.ts', 'value', null],
  ['server/listener/a.ts', 'server/room/openRoom.ts', 'value', null],
  ['server/cli/a.ts', 'server/listener/frontServer.ts', 'value', null],
  ['server/room/a.ts', 'server/listener/frontServer.ts', 'type', 'folder-order'],
  ['server/library/a.ts', 'server/cli/options/flags.ts', 'type', 'folder-order'],
  ['server/a.ts', 'server/cli/main.ts', 'value', 'folder-order'],
  ['server/room/a.ts', 'src/platform/server/output.ts', 'value', 'room-knows-no-process'],
  ['server/listener/a.ts', 'src/platform/server/output.ts', 'value', null],
  ['server/common/a.ts', 'server/startError.ts', 'value', 'folder-not-in-order'],
  ['src/node/a.ts', 'server/cli/main.ts', 'value', 'no-import-of-entry-points'],
  ['e2e/a.spec.ts', 'src/core/encoding/bytes.ts', 'value', 'no-source-import-in-e2e'],
  ['e2e/a.spec.ts', 'server/cli/main.ts', 'value', 'no-source-import-in-e2e'],
  ['src/core/a.ts', 'chess.js', 'value', 'declared']
]

let folder = ''
/** Maps `importing file → target` to the names of the violated rules. */
const violatedRules = new Map<string, string[]>()

const write = (path: string, text: string) => {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
}

/**
 * Gives each case its own file, so that violations can be attributed to it. The name keeps the
 * folder and suffix that the rules match.
 */
const caseFile = (from: string, index: number) =>
  from.endsWith('/a.ts') ? from.replace('/a.ts', `/case${index}.ts`) : from.replace('/a.', `/case${index}.`)
const importOf = (from: string, to: string) =>
  /^(src|workers|server)\//.test(to)
    ? `./${portableRelative(dirname(from), to)}`.replace('./..', '..').replace(/\.ts$/, '')
    : to

beforeAll(async () => {
  // The checker resolves links, and the temporary folder of macOS is behind one.
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorumble-imports-')))
  const declared = PACKAGES.filter(name => name !== 'chess.js')
  write(
    'package.json',
    JSON.stringify({ type: 'module', dependencies: Object.fromEntries(declared.map(name => [name, '1.0.0'])) })
  )
  for (const name of PACKAGES) {
    write(
      `node_modules/${name}/package.json`,
      JSON.stringify({ name, version: '1.0.0', type: 'module', main: 'index.js' })
    )
    write(`node_modules/${name}/index.js`, 'export const x = 1\n')
  }
  for (const path of TARGETS) write(path, 'export const x = 1\nexport type X = number\n')
  const lines = new Map<string, string[]>()
  CASES.forEach(([from, to, kind], index) => {
    const file = caseFile(from, index)
    const path = importOf(file, to)
    const line =
      kind === 'type'
        ? `import type { X as X${index} } from '${path}'\nexport type Y${index} = X${index}`
        : `import { x as x${index} } from '${path}'\nexport const y${index} = x${index}`
    lines.set(file, [...(lines.get(file) ?? []), line])
  })
  for (const [file, each] of lines) write(file, `${each.join('\n')}\n`)
  const options: ICruiseOptions = {
    ...rules.options,
    baseDir: folder,
    validate: true,
    ruleSet: { forbidden: rules.forbidden }
  }
  const { output } = await cruise(['src', 'workers', 'server', 'e2e'], options)
  for (const violation of (output as ICruiseResult).summary.violations) {
    const key = `${violation.from} → ${violation.to}`
    violatedRules.set(key, [...(violatedRules.get(key) ?? []), violation.rule.name])
  }
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('import rules', () => {
  it.each(CASES.map((each, index) => [...each, index] as const))(
    'when the file %s imports %s (import kind: %s), the checker reports the rule %s, where null means no violation',
    (from, to, _kind, rule, index) => {
      const file = caseFile(from, index)
      const violated = [...violatedRules]
        .filter(([key]) => key.startsWith(`${file} → `) && sameTarget(key.split(' → ')[1]!, to))
        .flatMap(([, names]) => names)
      if (rule === null) expect(violated).toEqual([])
      else expect(violated).toContain(rule)
    }
  )
})

/**
 * The report identifies a package by its entry file, and a Node.js module by its name without
 * `node:`.
 */
function sameTarget(reported: string, to: string): boolean {
  return reported === to || reported === to.replace(/^node:/, '') || reported.startsWith(`node_modules/${to}/`)
}

/**
 * The protocol files that the page may bundle. The agent form is generated from the configuration
 * schema, so the page needs that schema and its dependencies. It also validates names, captions,
 * pasted text and class codes, and formats users' names and text.
 */
const ALLOWED_IN_PAGE = [
  // The store of the applications' messages throws its `StoreError`.
  'src/node/ports.ts',
  ...['config', 'tomlLines', 'syntaxHints', 'presets', 'schema', 'toml'].map(name => `src/agent/config/${name}.ts`),
  'src/agent/script/view.ts',
  // The page draws the match's map, and the pictures that a script can publish.
  ...['pictures/mark', 'pictures/scenes', 'script/scriptMeme', 'script/tasteMap'].map(name => `src/agent/${name}.ts`),
  ...[
    'bisect',
    'encoding/bytes',
    'encoding/pastedText',
    'limits',
    'names',
    'result',
    'memeFormat/memeText',
    'opinions/personalities',
    'text/direction',
    'text/displayName',
    'text/graphemes',
    'text/namesakes',
    'text/printable',
    'text/quantities'
  ].map(name => `src/core/${name}.ts`)
]

type Modules = Map<string, ICruiseResult['modules'][number]>

/** Loads the dependency graph of the files in these folders. */
async function loadModules(...folders: string[]): Promise<Modules> {
  const root = fileURLToPath(new URL('../../..', import.meta.url))
  const { output } = await cruise(folders, { ...rules.options, baseDir: root })
  return new Map((output as ICruiseResult).modules.map(each => [each.source, each]))
}

/**
 * Returns every file that the `starts` files load at run time.
 * @param includeDynamic whether to follow dynamic imports
 */
function reachableFrom(modules: Modules, starts: readonly string[], includeDynamic: boolean): string[] {
  for (const start of starts) expect(modules.has(start), start).toBe(true)
  const reached = new Set(starts)
  for (const source of reached) {
    for (const { dependencyTypes, dynamic, resolved } of modules.get(source)?.dependencies ?? [])
      if (!dependencyTypes.includes('type-only') && (includeDynamic || !dynamic)) reached.add(resolved)
  }
  expect(reached.size).toBeGreaterThan(starts.length)
  return [...reached].sort()
}

it('the page bundles no core, node, agent or simulator code, except text helpers and the lazily loaded agent configuration schema', async () => {
  const modules = await loadModules('src/app')
  const protocolFiles = (includeDynamic: boolean): string[] =>
    reachableFrom(modules, ['src/app/main.ts'], includeDynamic).filter(source =>
      /^src\/(core|node|classHost|agent|sim)\//.test(source)
    )
  // The first screen shows names, tells namesakes apart, and checks the one that the user types.
  expect(protocolFiles(false)).toEqual(
    [
      'encoding/bytes',
      'limits',
      'names',
      'result',
      'text/direction',
      'text/displayName',
      'text/graphemes',
      'text/namesakes',
      'text/quantities'
    ].map(name => `src/core/${name}.ts`)
  )
  expect(protocolFiles(true)).toEqual(ALLOWED_IN_PAGE.sort())
})

/**
 * The modules of the proof-of-space miner. Each row gives a module's name, its entry files and a
 * pattern for the files that the module must not load.
 */
const MINER_MODULES: [row: string, starts: string[], without: RegExp][] = [
  ['blocks and epochs', ['src/core/chain/blockTree.ts', 'src/core/chain/execute.ts'], /^src\/(?!core\/)/],
  [
    'networking',
    ['src/platform/libp2p/libp2pNetwork.ts'],
    /^src\/(core\/(chain|consensus|state|transactions|plots|families)|node\/(runtime\/)?plots)\//
  ],
  [
    'plots and proofs',
    ['src/node/runtime/plots/plotService.ts'],
    /^src\/(platform|core\/(chain|consensus|state|transactions))\//
  ],
  ['validation and mempool', ['src/core/consensus/rankedRounds.ts', 'src/core/chain/mempool.ts'], /^src\/(?!core\/)/]
]

it('the modules of the proof-of-space miner do not import each other, even indirectly', async () => {
  const modules = await loadModules('src/core', 'src/node', 'src/platform')
  // Block validation may use the proof-of-space rules, but the core must not depend on plot storage
  // or on networking.
  for (const [row, starts, forbidden] of MINER_MODULES)
    expect(
      reachableFrom(modules, starts, true).filter(source => forbidden.test(source)),
      row
    ).toEqual([])
})
