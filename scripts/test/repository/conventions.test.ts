/**
 * Checks that the repository follows its documented conventions.
 * @module-tag slow
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { describe, expect, it } from 'vitest'
import { WORKER_DEPENDENCIES } from '../../../vite.config.ts'
import { portableRelative } from '../../build/portablePath.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const read = (path: string) => readFileSync(join(root, path), 'utf8')

interface LockedPackage {
  resolved?: string
  integrity?: string
  optionalDependencies?: Record<string, string>
}

const MAX_WORKER_LINES = 40
const SOURCE_FOLDERS = ['src', 'workers', 'server', 'e2e', 'bench', 'scripts']
const SOURCE_EXTENSIONS = ['.ts', '.mjs', '.svelte']

/**
 * Returns sorted paths relative to the repository root, or an empty list if the folder does not
 * exist.
 */
function filesUnder(folder: string): string[] {
  if (!existsSync(join(root, folder))) return []
  return readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => portableRelative(root, join(entry.parentPath, entry.name)))
    .sort()
}

const sources = SOURCE_FOLDERS.flatMap(filesUnder).filter(path => SOURCE_EXTENSIONS.includes(extname(path)))
/** Matches tests and test-only helpers. */
const TESTS = /\.test\.ts$|^e2e\/|^src\/platform\/(contract|sandbox\/testing)\/|\/lessons\/testing\//

describe('the per-runtime tsconfig files', () => {
  const solution = ts.parseConfigFileTextToJson('tsconfig.json', read('tsconfig.json')).config as {
    references: { path: string }[]
  }
  const svelte: ts.FileExtensionInfo = {
    extension: '.svelte',
    isMixedContent: true,
    scriptKind: ts.ScriptKind.Deferred
  }
  const host: ts.ParseConfigFileHost = {
    ...ts.sys,
    onUnRecoverableConfigFileDiagnostic: diagnostic => {
      throw new Error(ts.flattenDiagnosticMessageText(diagnostic.messageText, '\n'))
    }
  }
  const programs = solution.references.map(({ path }) => {
    const parsed = ts.getParsedCommandLineOfConfigFile(join(root, path), {}, host, undefined, undefined, [svelte])!
    return { path, parsed, files: new Set(parsed.fileNames.map(file => portableRelative(root, file))) }
  })

  it('cover each source file exactly once and exclude tests', () => {
    const owners = sources.map(file => ({
      file,
      in: programs.filter(program => program.files.has(file)).map(program => program.path)
    }))
    expect(owners.filter(owner => owner.in.length !== (TESTS.test(owner.file) ? 0 : 1))).toEqual([])
    expect(sources.length).toBeGreaterThan(0)
  })

  it('are all referenced by tsconfig.json', () => {
    const present = [...readdirSync(root), ...readdirSync(join(root, 'config'))].filter(
      name => /^tsconfig\.\w+\.json$/.test(name) && !['tsconfig.base.json', 'tsconfig.components.json'].includes(name)
    )
    expect(solution.references.map(({ path }) => path.split('/').at(-1)).sort()).toEqual(present.sort())
  })

  it('give the core and the simulator neither DOM nor Node.js types', () => {
    const { parsed, files } = programs.find(({ path }) => path === './config/tsconfig.core.json')!
    for (const file of ['src/core/encoding/codec.ts', 'src/node/full/nodeCore.ts', 'src/sim/engine/simulation.ts'])
      expect(files).toContain(file)
    const { options } = parsed
    expect(options.lib).toEqual(['lib.es2023.d.ts'])
    expect(options.types).toEqual([])
  })
})

describe('package manifest', () => {
  it('has scripts that refer only to existing files', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> }
    const files = Object.values(scripts).flatMap(command =>
      command.split(' ').filter(word => /^[\w./-]+\/[\w./-]+\.(mjs|ts)$/.test(word))
    )
    expect(files.length).toBeGreaterThan(0)
    expect(files.filter(file => !existsSync(join(root, file)))).toEqual([])
  })

  const { packages } = JSON.parse(read('package-lock.json')) as { packages: Record<string, LockedPackage> }

  it('has a lock file with a checksum for every package and no registry URLs', () => {
    const addresses = Object.values(packages).flatMap(each => each.resolved ?? [])
    expect(addresses).toEqual([])
    const withoutChecksum = Object.entries(packages).filter(([path, each]) => path !== '' && !each.integrity)
    expect(withoutChecksum.map(([path]) => path)).toEqual([])
  })

  it('locks the optional binaries of every platform, because npm 11 fails to install if any is missing', () => {
    const names = new Set(
      Object.keys(packages).map(path => path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length))
    )
    const missing = Object.values(packages).flatMap(each =>
      Object.keys(each.optionalDependencies ?? {}).filter(name => !names.has(name))
    )
    expect(missing).toEqual([])
  })
})

describe('source conventions', () => {
  it('WORKER_DEPENDENCIES lists every package that workers import', () => {
    const inWorkers = sources.filter(
      path =>
        /^(workers|src\/(core|agent|node|classHost|sim|shared|platform|tab))\//.test(path) &&
        !/\.test\.ts$|\/(server|contract|testing)\/|nodeFast/.test(path)
    )
    const imported = inWorkers
      .filter(path => !['src/sim/cli/main.ts', 'src/sim/cli/fuzz.ts'].includes(path))
      .flatMap(path => [
        ...read(path).matchAll(
          /^(?:import(?! type)|export(?! type)) [^'\n]*?from '([^.#'][^']*)'|^import '([^.#'][^']*)'|\bimport\('([^.#'][^']*)'\)/gm
        )
      ])
      .map(([, from, bare, lazy]) => (from ?? bare ?? lazy)!)
    expect(imported.length).toBeGreaterThan(0)
    expect([...new Set(imported)].filter(name => !WORKER_DEPENDENCIES.includes(name))).toEqual([])
  })

  it('every comment that disables a lint rule gives a reason', () => {
    const unexplained = sources.flatMap(path =>
      read(path)
        .split('\n')
        .map((line, index) => ({ line, at: `${path}:${index + 1}` }))
        .filter(({ line }) => /(\/\/|\/\*|<!--)\s*(es|ox)lint-disable/.test(line) && !/ -- \S/.test(line))
        .map(({ at }) => at)
    )
    expect(unexplained).toEqual([])
  })

  it('the CSS function light-dark() appears only in style sheets, where the build can transpile it for older browsers', () => {
    const styled = sources.filter(
      path => path.endsWith('.svelte') && /light-dark\(/.test(read(path).replace(/<style>[^]*<\/style>/, ''))
    )
    expect(styled).toEqual([])
  })

  it('no closing tag of a component is broken across lines', () => {
    const broken = sources.filter(path => path.endsWith('.svelte') && /<\/[\w.:]+$/m.test(read(path)))
    expect(
      broken,
      'Put a line break before and after the element’s content, which Svelte ignores, and format again'
    ).toEqual([])
  })

  it('no two files or imports differ only in case, which Windows and macOS ignore', () => {
    // An import of `Editor.svelte` would also match `editor.svelte.ts`.
    const names = [...new Set(SOURCE_FOLDERS.flatMap(filesUnder).map(path => path.replace(/\.ts$/, '')))]
    const byLowerCase = new Map(names.map(name => [name.toLowerCase(), name]))
    expect(names.filter(name => byLowerCase.get(name.toLowerCase()) !== name)).toEqual([])
  })

  it('every file in workers/ is a short entry point', () => {
    const files = filesUnder('workers')
    expect(
      files.filter(path => !path.endsWith('.worker.ts') || read(path).trimEnd().split('\n').length > MAX_WORKER_LINES)
    ).toEqual([])
  })
})
