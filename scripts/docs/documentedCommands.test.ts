/**
 * Checks that the commands and scripts in the documentation work as shown.
 *
 * Each one in a code block is run here, in a temporary folder and on free ports, unless it is
 * listed in `RUN_ELSEWHERE` or `NOT_RUNNABLE`. For a command inside a sentence, the test only
 * checks that its options exist.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ScriptView } from '#agent/script/view'
import type { Status } from '#shared/views/status'
import { findFreePort } from '#platform/server/freePort'
import { openSandbox } from '#platform/sandbox/quickjs'
import { readOptions } from '#server/cli/options/options'
import { SERVER_FLAGS } from '#server/cli/options/serverFlags'
import { STOP_CHANNEL, stopCleanly } from '#server/testing/stopCleanly'
import { TESTNET_FLAGS } from '#server/testnet/command'
import { FLAGS as SIM_FLAGS } from '#sim/cli/flags'
import { programFile } from '../build/testPrograms.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const read = (path: string) => readFileSync(join(root, path), 'utf8')
const { scripts: npmScripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> }
const pages = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  ...['docs', 'docs/guides', 'docs/reference', 'docs/internals'].flatMap(folder =>
    readdirSync(join(root, folder)).flatMap(name => (name.endsWith('.md') ? [`${folder}/${name}`] : []))
  )
]

/** Code blocks in these languages show output or configure other programs, so they are not run. */
const NON_EXECUTABLE_LANGUAGES = ['mermaid', 'json', 'text', 'nginx', 'ini']
const blocks = pages.flatMap(page =>
  [...read(page).matchAll(/^```(.*)\n([^]*?)^```$/gm)].map(([, language, text]) => ({
    page,
    language: language!,
    text: text!
  }))
)
/** All commands in shell blocks, without their trailing comments. */
const commands = blocks.flatMap(({ language, text }) =>
  language === 'sh'
    ? text
        .split('\n')
        .map(line => line.replace(/^#!.*|\s+#.*/, ''))
        .filter(Boolean)
    : []
)
const scripts = blocks.filter(({ language }) => language === 'js')
const LIBRARY_GUIDES = ['docs/guides/library.md', 'docs/guides/apps.md']

/** Maps each command that this file does not run to the test or CI step that does. */
const RUN_ELSEWHERE: Record<string, string> = {
  'npm start': 'e2e/leaving.spec.ts',
  'npm test': '.ci/run',
  'quorumble try mine.js --watch': 'server/cli/agent/tryCommand.test.ts',
  'npm run test:browsers': '.ci/run',
  'npm run test:all': '.github/workflows/nightly.yml',
  'npm run build': 'scripts/test/runTests.mjs',
  'npm pack': 'e2e/support/installed.ts',
  'npm install --ignore-scripts ./quorumble-0.9.0.tgz': 'e2e/support/installed.ts',
  'npm install --global --prefix /usr/local ./quorumble-0.9.0.tgz': 'Containerfile',
  'npm run sim:long -- --minutes 60': '.github/workflows/nightly.yml'
}

const NOT_RUNNABLE: Record<string, string> = {
  'cp deploy/quorumble.service /etc/systemd/system/': 'needs root',
  'systemctl enable --now quorumble': 'needs root and systemd',
  'podman build --format docker -t quorumble .': 'needs a container engine',
  'podman run -p 8080:8080 -v quorumble:/data -v quorumble-state:/state quorumble': 'needs a container engine'
}

/** Simulator options for the shortest possible run: one node for two virtual minutes. */
const SHORTEST_RUN = '--nodes 1 --byzantine 0 --seeds 1 --minutes 2'
/**
 * A simulator option that makes it validate its other options and stop before the first seed. The
 * simulator's own tests run these scenarios in full.
 */
const NO_SEED = '--max-seconds 0'
/** Maps each documented simulation to the extra arguments that shorten it. */
const SIMULATIONS: Record<string, string> = {
  'npm run sim -- --seeds 1 --seed-start 3 --export run.jsonl': SHORTEST_RUN,
  'npm run sim -- --family midnight --nodes 4 --byzantine 1 --seeds 200': NO_SEED,
  'npm run sim -- --seeds 1 --seed-start 17 --verbose': NO_SEED,
  'npm run sim -- --mutant proofs-withheld --seeds 1 --seed-start 9 --shrink': NO_SEED,
  'npm run sim -- --visitors passing --minutes 60 --seeds 10 --trust-own': NO_SEED,
  'npm run sim -- --visitors passing,class,restarts --seeds 1 --seed-start 4': NO_SEED,
  'npm run sim -- --attack heldVote --minutes 8 --seeds 1 --seed-start 3 --trust-own': NO_SEED
}

interface Expectation {
  /**
   * Set if the command runs until it is stopped. The test stops it once it has printed
   * `expectedOutput`.
   */
  longRunning?: true
  /** Options that are added to save time. */
  shortenedBy?: string
  exitCode?: number
  expectedOutput: RegExp
}

/**
 * Commands to run while `npx quorumble` is serving. The order matters, because some commands use
 * files that earlier ones create.
 */
const WHILE_SERVER_RUNS: Record<string, Expectation> = {
  'quorumble --join http://192.168.0.7:8080 --port 8081 --data second': {
    longRunning: true,
    expectedOutput: /data in second/
  },
  'quorumble agent my.toml my.js --join http://192.168.0.7:8080': { longRunning: true, expectedOutput: /is in room/ },
  'quorumble try my.toml my.js --family chaos --seeds 20': {
    shortenedBy: '--seeds 1 --blocks 4',
    expectedOutput: /\d +my\n/
  },
  'quorumble try my.toml my.js': { shortenedBy: '--seeds 1 --blocks 16', expectedOutput: /^my scores \d/m },
  'quorumble try --new mine.js': { expectedOutput: /^Wrote mine\.js/ },
  'quorumble try hand-ins --csv --save match.json': {
    shortenedBy: '--seeds 2 --blocks 16',
    expectedOutput: /^1,"(ada|guide)","file",2,[^]*Saved match\.json/m
  },
  'npx quorumble testnet --nodes 4': { longRunning: true, expectedOutput: /The testnet is running at/ },
  // The output includes standard error, where the testnet names the server's variables that this test sets.
  'npx quorumble testnet --port 0 --json': {
    longRunning: true,
    expectedOutput: /^(?:Warning: quorumble testnet ignores .+\n)*\{"url":"http:.+\}\n$/
  },
  'node --test partition.test.mjs': { expectedOutput: /pass 1\n. fail 0/ },
  'quorumble check protocol.js --attacks delay,loss,restart': {
    shortenedBy: '--runs 50',
    expectedOutput: /No violation in 50 runs/
  },
  'quorumble check protocol.js --save counterexample.js': { exitCode: 1, expectedOutput: /Saved counterexample.js/ },
  'quorumble check submissions --exercise leader --out grades.csv': {
    shortenedBy: '--runs 50',
    expectedOutput: /1 without a violation.* The table is in grades.csv/
  },
  'quorumble check submissions --exercise leader --gradebook course.csv --column "Lab 1"': {
    shortenedBy: '--runs 5',
    expectedOutput: /for 1 of 1 students. Upload course-graded.csv/
  },
  'node auction.test.mjs': { expectedOutput: /^All copies agree on 5\.\n$/ },
  'node grade.mjs': { expectedOutput: /^No violation in 500 runs/ },
  'quorumble page site --room https://class.example': { expectedOutput: /join the room at https:..class.example/ },
  'quorumble page site': { expectedOutput: /The page is in site/ },
  'npm run sim -- --replay run.jsonl': { expectedOutput: /the log is the same/ },
  'npm run sim -- --flawed revote-without-lock': {
    expectedOutput: /the flawed rule fails, and the sound rule passes/
  }
}
/** Commands that use the server's data directory, and so must run after the server has stopped. */
const AFTER_SERVER_STOPS: Record<string, Expectation> = {
  'quorumble --export node.file --with-key': {
    expectedOutput: /Exported the node to node.file .*with its key unencrypted/
  },
  'npm start -- --export node.file': { expectedOutput: /Exported the node to node.file .*without its key/ },
  'npm start -- --import node.file': { expectedOutput: /Imported the node up to final block/ }
}
const SERVER_COMMAND = 'npx quorumble'

it('every code block declares its language, so that no command is missed', () => {
  expect(
    blocks
      .filter(({ language }) => !['sh', 'js', ...NON_EXECUTABLE_LANGUAGES].includes(language))
      // e2e/browsers/library.suite.ts opens these pages.
      .filter(({ page, language }) => !LIBRARY_GUIDES.includes(page) || language !== 'html')
      .map(({ page, text }) => `${page}: ${text}`)
  ).toEqual([])
  const indented = pages.flatMap(page =>
    [...read(page).matchAll(/^ {4}(?:npm|npx|node|quorumble|curl) .*/gm)].map(([line]) => `${page}: ${line}`)
  )
  expect(indented).toEqual([])
})

it('every documented command is either run by a test or listed as not runnable', () => {
  const known = [
    SERVER_COMMAND,
    ...[RUN_ELSEWHERE, NOT_RUNNABLE, SIMULATIONS, WHILE_SERVER_RUNS, AFTER_SERVER_STOPS].flatMap(Object.keys)
  ]
  const curlCommands = commands.filter(command => /\bcurl /.test(command))
  expect(commands.filter(command => !curlCommands.includes(command) && !known.includes(command))).toEqual([])
  expect(curlCommands.length).toBeGreaterThan(0)
})

it('the server accepts every command-line option that the documentation’s prose mentions', () => {
  const shown = pages.flatMap(page =>
    [...read(page).matchAll(/`(?:npm start --|(?:npx )?quorumble) (--[^`]+)`/g)].map(match => match[1]!)
  )
  const samples = shown.map(options => options.replace('<seconds>', '120')).filter(options => options !== '--version')
  for (const options of samples) expect(() => readOptions(options.split(' '), {}), options).not.toThrow()
  expect(samples.length).toBeGreaterThan(0)
})

describe('JavaScript examples in the documentation', () => {
  it('return the expected decision when run as an agent script', async () => {
    const shown = scripts.filter(({ page, text }) => page === 'docs/guides/using.md' && !text.includes('quorumble.'))
    const { run } = await openSandbox()
    const view = { head: { hash: 'ab' }, mempool: { count: 2 } } as ScriptView
    expect(shown.map(({ text }) => run(text, view).result)).toEqual([
      { ok: true, json: '{"produce":true,"order":"age","note":"2 wait"}' }
    ])
  })

  it('show exactly the partition test that is run below', () => {
    const shown = scripts.filter(({ page }) => page === 'docs/guides/testnet.md')
    expect(shown.map(({ text }) => text)).toEqual([read('docs/examples/partition.test.mjs')])
  })

  it('appear only in documents whose examples are run by a test (e2e/console.spec.ts runs those for the console, and e2e/support/libraryGuide.ts reads those for the library)', () => {
    expect(
      scripts.filter(
        ({ page }) =>
          ![
            'docs/guides/using.md',
            'docs/guides/match.md',
            'docs/guides/testnet.md',
            'docs/guides/workbench.md',
            ...LIBRARY_GUIDES,
            'README.md',
            'CONTRIBUTING.md'
          ].includes(page)
      )
    ).toEqual([])
  })
})

describe('a user who copies commands from the documentation', { tags: 'slow' }, () => {
  let folder = ''
  let url = ''
  let program = ''
  let server: ReturnType<typeof start> | undefined

  /**
   * Starts a documented command. `npm start --` and the installed command both map to the built
   * program, and server URLs are replaced with that of the test server.
   */
  function start(command: string, extraArgs = '') {
    const commandLine = command
      .replace(/^npm run sim --/, 'quorumble sim')
      .replace(/^(?:npm start --|npx quorumble)/, 'quorumble')
      .replace(/^quorumble/, program)
      .replace(/^node /, '')
      .replace(/http:\/\/(?:127\.0\.0\.1|192\.168\.0\.7):8080/g, url)
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^(QUORUMBLE_.*|PORT|HOST|XDG_DATA_HOME)$/.test(name)
    )
    // As in a shell, double quotes keep an argument together.
    const args = `${commandLine} ${extraArgs}`.match(/"[^"]*"|\S+/g).map(arg => arg.replaceAll('"', ''))
    const child = spawn(process.execPath, args, {
      cwd: folder,
      env: { ...Object.fromEntries(inherited), HOME: folder, LOCALAPPDATA: folder, QUORUMBLE_BLOCK_INTERVAL: '500' },
      stdio: ['ignore', 'pipe', 'pipe', ...STOP_CHANNEL]
    })
    const streams = [child.stdout!, child.stderr!]
    let printed = ''
    // Node emits no `close` for a child whose IPC channel the parent has closed.
    const ends = [once(child, 'exit'), ...streams.map(stream => once(stream, 'close'))]
    const exited = Promise.all(ends).then(() => child.exitCode)
    const waitForOutput = (expectedOutput: RegExp) =>
      new Promise<void>((resolve, reject) => {
        const checkOutput = () => expectedOutput.test(printed) && resolve()
        for (const stream of streams) stream.on('data', checkOutput)
        void exited.then(() =>
          reject(new Error(`The command exited without the expected output. It printed: ${printed}`))
        )
        checkOutput()
      })
    for (const stream of streams) stream.on('data', (chunk: Buffer) => (printed += chunk.toString()))
    const stop = () => {
      stopCleanly(child)
      return exited
    }
    return { output: () => printed, exited, until: waitForOutput, stop }
  }

  async function runAndCheck(
    command: string,
    { longRunning, shortenedBy, exitCode = 0, expectedOutput }: Expectation
  ): Promise<void> {
    const port = /--port| testnet/.test(command) ? `--port ${await findFreePort()}` : ''
    const running = start(command, shortenedBy ?? port)
    if (longRunning) await running.until(expectedOutput)
    expect(await (longRunning ? running.stop() : running.exited), running.output()).toBe(exitCode)
    expect(running.output()).toMatch(expectedOutput)
  }

  beforeAll(async () => {
    program = await programFile('command')
    folder = mkdtempSync(join(tmpdir(), 'quorumble-shown-'))
    // In the documentation, my.toml and my.js are placeholders for the user's own files.
    for (const [name, source] of Object.entries({
      'my.toml': 'public/agents/meme.toml',
      'my.js': 'public/agents/starter.js',
      'partition.test.mjs': 'docs/examples/partition.test.mjs',
      'sign.mjs': 'docs/examples/sign.mjs'
    }))
      copyFileSync(join(root, source), join(folder, name))
    const [protocol, grader, ...others] = scripts.filter(({ page }) => page === 'docs/guides/workbench.md')
    expect(others).toEqual([])
    mkdirSync(join(folder, 'hand-ins'))
    copyFileSync(join(folder, 'my.js'), join(folder, 'hand-ins', 'ada.js'))
    writeFileSync(
      join(folder, 'hand-ins', 'guide.js'),
      scripts.find(({ page }) => page === 'docs/guides/match.md')!.text
    )
    mkdirSync(join(folder, 'submissions'))
    for (const name of ['protocol.js', 'submissions/ada.js']) writeFileSync(join(folder, name), protocol!.text)
    writeFileSync(
      join(folder, 'course.csv'),
      'Student,ID,SIS Login ID,Section,Lab 1 (7)\n    Points Possible,,,,100.00\nAda Li,1,ada,A,\n'
    )
    writeFileSync(join(folder, 'grade.mjs'), grader!.text)
    // The guide's first script is Vite's configuration, which e2e/appFromVite.spec.ts uses.
    const [, appTest, ...untested] = scripts.filter(({ page }) => page === 'docs/guides/apps.md')
    expect(untested).toEqual([])
    writeFileSync(join(folder, 'auction.test.mjs'), appTest!.text)
    const library = join(folder, 'node_modules', 'quorumble')
    mkdirSync(library, { recursive: true })
    writeFileSync(join(library, 'index.mjs'), `export * from ${JSON.stringify(await programFile('library'))}`)
    writeFileSync(join(library, 'package.json'), '{ "name": "quorumble", "exports": "./index.mjs" }')
    const port = await findFreePort()
    url = `http://127.0.0.1:${port}`
    server = start(SERVER_COMMAND, `--port ${port}`)
    await server.until(/Quorumble is running at/)
  })
  afterAll(async () => {
    await server?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('runs the README’s application', async () => {
    const [example, ...others] = scripts.filter(({ page }) => page === 'README.md')
    expect(others).toEqual([])
    writeFileSync(join(folder, 'counter.mjs'), example!.text.replace('http://127.0.0.1:8080', url))
    await runAndCheck('node counter.mjs', { expectedOutput: /^0 clicks[^]*^1 clicks/m })
  })

  it('can start every documented simulation without errors', async () => {
    // Running all simulations in one process loads the code only once.
    const runs = Object.entries(SIMULATIONS).map(([command, extraArgs]) =>
      `${command.replace('npm run sim -- ', '')} ${extraArgs}`.split(' ')
    )
    const simulator = JSON.stringify(await programFile('simulator'))
    const lines = runs.map(
      (args, i) => `process.argv.splice(2, Infinity, ...${JSON.stringify(args)})\nawait import(${simulator} + '?${i}')`
    )
    writeFileSync(join(folder, 'simulations.mjs'), lines.join('\n'))
    const running = start('node simulations.mjs')
    expect(await running.exited, running.output()).toBe(0)
    expect(running.output().match(/: [01] seeds, .* 0 violations, 0 stalls$/gm)).toHaveLength(runs.length)
    expect(running.output()).toContain('event log: run.jsonl')
  })

  it.each(Object.entries(WHILE_SERVER_RUNS))('can run %s', runAndCheck)

  it('gets a successful response to every curl example from a newly started server', async () => {
    const status = async () => (await (await fetch(`${url}/api/status`)).json()) as Status
    while ((await status()).finalHeight < 3) await new Promise(resolve => setTimeout(resolve, 50))
    for (const command of commands.filter(each => /\bcurl /.test(each))) {
      const [, before, path] =
        /^(?:(node .+) \| curl --data @-|curl) http:\/\/127\.0\.0\.1:8080(\/\S*)$/.exec(command) ?? []
      expect(path, command).toBeDefined()
      const signing = before === undefined ? null : start(before)
      await signing?.exited
      const response = await fetch(
        url + path!,
        signing === null ? {} : { method: 'POST', body: signing.output().trim() }
      )
      expect(response.ok, `${command}: ${await response.text()}`).toBe(true)
    }
  })

  it('can export and import the data of a server that has shut down cleanly', async () => {
    expect(await server!.stop()).toBe(0)
    for (const [command, run] of Object.entries(AFTER_SERVER_STOPS)) await runAndCheck(command, run)
  })
})

/**
 * The file that parses a script's options, for npm scripts that do not parse them in their entry
 * point.
 */
const OPTION_FILES: Record<string, string> = {
  start: 'server/cli/options/serverFlags.ts',
  sim: 'src/sim/cli/flags.ts',
  testnet: 'server/testnet/command.ts'
}
const SPECS = readdirSync(join(root, 'e2e')).flatMap(name => (name.endsWith('.spec.ts') ? [read(`e2e/${name}`)] : []))

interface DocumentedCommand {
  text: string
  file: string
  flags: string[]
}

/**
 * Finds `npm run NAME -- --flag …` and `node --import tsx FILE --flag …` commands. Each one ends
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
  const node = [...page.matchAll(/\bnode --import tsx (\S+\.ts)([^`\n#]*)/g)].map(([text, file, rest]) => ({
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
  const inlineCommands = pages.flatMap(page => commandsIn(read(page)).map(command => ({ page, ...command })))

  it('use only options that exist', () => {
    const unknown = inlineCommands.flatMap(({ page, text, file, flags }) =>
      flags.filter(flag => !acceptsFlag(file, flag)).map(flag => `${page}: ${text.trim()}: ${flag}`)
    )
    expect(unknown).toEqual([])
    expect(inlineCommands.length).toBeGreaterThan(0)
  })

  it('name only npm scripts that exist', () => {
    const named = pages.flatMap(page => [...read(page).matchAll(/\bnpm run ([\w:-]+)/g)].map(match => match[1]!))
    expect(named.filter(name => npmScripts[name] === undefined)).toEqual([])
    expect(named.length).toBeGreaterThan(0)
  })

  it('select only end-to-end tests that exist', () => {
    const named = pages.flatMap(page => [...read(page).matchAll(/test:e2e -- -t "([^"]+)"/g)].map(match => match[1]!))
    expect(named.filter(name => !SPECS.some(spec => spec.includes(name)))).toEqual([])
    expect(named.length).toBeGreaterThan(0)
  })
})
