/**
 * A command inside a sentence of the manual is not run, so this checks that whatever it names exists.
 * @module-tag slow
 */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readOptions } from '#server/cli/options/options'
import { SERVER_FLAGS } from '#server/cli/options/serverFlags'
import { TESTNET_FLAGS } from '#server/cli/testnet/testnetCommand'
import { FLAGS as SIM_FLAGS } from '#sim/cli/flags'
import { root } from '../build/runCommand.ts'
import { currentManual } from './manualExamples.ts'

const read = (path: string) => readFileSync(join(root, path), 'utf8')
const { scripts: npmScripts, version } = JSON.parse(read('package.json')) as {
  scripts: Record<string, string>
  version: string
}
const pages = [...currentManual().pages]

/**
 * The file that parses a script's options, for npm scripts that do not parse them in their entry
 * point.
 */
const OPTION_FILES: Record<string, string> = {
  start: 'server/cli/options/serverFlags.ts',
  sim: 'src/sim/cli/flags.ts',
  testnet: 'server/cli/testnet/testnetCommand.ts'
}
const SPECS = globSync('e2e/**/*.spec.ts', { cwd: root }).map(path => path.replaceAll('\\', '/'))

interface DocumentedCommand {
  text: string
  file: string
  flags: string[]
}

/**
 * Finds `npm run NAME -- --flag …` and `node FILE --flag …` commands. Each one ends
 * with its code span or line.
 */
function commandsIn(page: string): DocumentedCommand[] {
  const npm = [...page.matchAll(/\bnpm (?:run )?([\w:-]+) -- ([^`\n#]*)/g)].map(([text, name, rest]) => ({
    text,
    file:
      OPTION_FILES[rest!.startsWith('testnet') ? 'testnet' : name!] ??
      /[\w./-]+\.(?:mjs|ts)(?= |$)/.exec(npmScripts[name!] ?? '')?.[0] ??
      name!,
    rest: rest!
  }))
  const node = [...page.matchAll(/\bnode (\S+\.ts)([^`\n#]*)/g)].map(([text, file, rest]) => ({
    text,
    file: file!,
    rest: rest!
  }))
  return [...npm, ...node].map(({ text, file, rest }) => ({
    text,
    file,
    flags: [...rest.matchAll(/(?<=^|\s)--([a-z][a-z-]*)/g)].map(match => match[1]!)
  }))
}

/** Returns true if the file declares the flag for `parseArgs` or checks for it directly. */
const acceptsFlag = (file: string, flag: string): boolean => {
  const name = flag.replace(/^no-/, '')
  if (file === OPTION_FILES.start) return name in SERVER_FLAGS
  if (file === OPTION_FILES.testnet) return name in TESTNET_FLAGS
  if (file === OPTION_FILES.sim) return name in SIM_FLAGS
  return new RegExp(`(^|[\\s{,])'?${name}'?: \\{ type:|'--${name}'`, 'm').test(read(file))
}

describe('commands quoted in the documentation’s sentences', () => {
  const inlineCommands = pages.flatMap(([page, markdown]) =>
    commandsIn(markdown).map(command => ({ page, ...command }))
  )

  it('use only options that exist', () => {
    const unknown = inlineCommands.flatMap(({ page, text, file, flags }) =>
      flags.filter(flag => !acceptsFlag(file, flag)).map(flag => `${page}: ${text.trim()}: ${flag}`)
    )
    expect(unknown).toEqual([])
    expect(inlineCommands.length).toBeGreaterThan(0)
  })

  it('give the server only options that it accepts', () => {
    const shown = pages.flatMap(([, markdown]) =>
      [...markdown.matchAll(/`(?:npm start --|(?:npx )?quorumble) (--[^`]+)`/g)].map(match => match[1]!)
    )
    const samples = shown.map(options => options.replace('<seconds>', '120')).filter(options => options !== '--version')
    for (const options of samples) expect(() => readOptions(options.split(' '), {}), options).not.toThrow()
    expect(samples.length).toBeGreaterThan(0)
  })

  it('are never set as indented code, which no test would run', () => {
    const indented = pages.flatMap(([page, markdown]) =>
      [...markdown.matchAll(/^ {4}(?:npm|npx|node|quorumble|curl) .*/gm)].map(([line]) => `${page}: ${line}`)
    )
    expect(indented).toEqual([])
  })

  it('name the package’s file with the current version', () => {
    const named = pages.flatMap(([, markdown]) => markdown.match(/quorumble-[\d.]+\.tgz/g) ?? [])
    expect(named.filter(name => name !== `quorumble-${version}.tgz`)).toEqual([])
  })

  it('name only npm scripts that exist', () => {
    const named = pages.flatMap(([, markdown]) =>
      [...markdown.matchAll(/\bnpm run ([\w:-]+)/g)].map(match => match[1]!)
    )
    expect(named.filter(name => npmScripts[name] === undefined)).toEqual([])
    expect(named.length).toBeGreaterThan(0)
  })

  it('select only specs that exist', () => {
    const named = pages.flatMap(([, markdown]) =>
      [...markdown.matchAll(/npm run test:[^`\n]* (e2e\/[\w/.]+)/g)].map(match => match[1]!)
    )
    expect(named.filter(name => !SPECS.some(spec => spec.startsWith(name)))).toEqual([])
    expect(named.length).toBeGreaterThan(0)
  })
})
