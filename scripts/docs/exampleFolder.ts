/** A temporary folder with a manual's files and a server, in which its examples run against the current build. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { findFreePort } from '#platform/server/freePort'
import { STOP_CHANNEL, stopCleanly } from '#server/testing/stopCleanly'
import type { Status } from '#shared/views/status'
import { programFile } from '../build/testPrograms.ts'
import { scaledTimeout } from '../test/timeouts.ts'
import { SERVER_COMMAND, SERVER_URL } from './knownExamples.ts'
import type { Run } from './knownExamples.ts'

/** Shorter than a test's limit, so that an example that hangs fails like any other, and leaves no process behind. */
const EXAMPLE_TIMEOUT_MS = scaledTimeout(120_000)

/** The commands name these files of the reader's own. Each is a copy of one of the manual's. */
const READERS_FILES = {
  'my.toml': 'agents/meme.toml',
  'my.js': 'agents/attentive.js',
  'old.js': 'agents/wanderer.js',
  'hand-ins/ada.js': 'agents/starter.js',
  'hand-ins/guide.js': 'agents/for-a-match.js',
  'submissions/ada.js': 'protocol.js'
}
const GRADEBOOK = 'Student,ID,SIS Login ID,Section,Lab 1 (7)\n    Points Possible,,,,100.00\nAda Li,1,ada,A,\n'

export interface ExampleFolder {
  /** Rejects unless the command does what is expected. */
  run(command: string, expected: Run): Promise<void>
  /** Makes the request of a `curl` command, and rejects unless it succeeds. */
  request(command: string): Promise<void>
  stopServer(): Promise<void>
  close(): Promise<void>
}

export async function openExampleFolder(files: Map<string, string>): Promise<ExampleFolder> {
  const program = await programFile('command')
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-shown-'))
  const port = await findFreePort()
  const url = `http://127.0.0.1:${port}`
  const withTestServer = (text: string) => text.replaceAll(/http:\/\/(?:127\.0\.0\.1|192\.168\.0\.7):8080/g, url)

  function save(name: string, text: string | undefined): void {
    if (text === undefined) return
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), withTestServer(text))
  }
  for (const [name, text] of files) save(name, text)
  for (const [name, original] of Object.entries(READERS_FILES)) save(name, files.get(original))
  save('course.csv', GRADEBOOK)
  save('node_modules/quorumble/index.mjs', `export * from ${JSON.stringify(await programFile('library'))}`)
  save('node_modules/quorumble/package.json', '{ "name": "quorumble", "exports": "./index.mjs" }')

  /** `npm start --` and the installed command both stand for the built program. */
  function start(command: string, timeout = EXAMPLE_TIMEOUT_MS) {
    const commandLine = withTestServer(command)
      .replace(/^npm run sim --/, 'quorumble sim')
      .replace(/^(?:npm start --|(?:npx )?quorumble)/, `"${program}"`)
      .replace(/^node /, '')
    return startNode(commandLine, folder, timeout)
  }

  const server = start(`${SERVER_COMMAND} --port ${port}`, 0)
  await server.until(/Quorumble is running at/)

  return {
    async run(command, { longRunning, shortenedBy = '', exitCode = 0, expectedOutput }) {
      const freePort = /--port|quorumble testnet/.test(command) ? `--port ${await findFreePort()}` : ''
      const running = start(`${command} ${shortenedBy} ${freePort}`)
      if (longRunning) await running.until(expectedOutput)
      assert.equal(await (longRunning ? running.stop() : running.exited), exitCode, running.output())
      assert.match(running.output(), expectedOutput)
    },
    async request(command) {
      const [, signer, address = ''] = /^(?:(node .+) \| curl --data @-|curl) (\S+)$/.exec(command) ?? []
      assert.ok(address.startsWith(`${SERVER_URL}/`), `This form of curl is not supported: ${command}`)
      // Some examples ask for a block or its proof.
      while (((await (await fetch(`${url}/api/status`)).json()) as Status).finalHeight < 3) await sleep(50)
      const signing = signer === undefined ? null : start(signer)
      await signing?.exited
      const post: RequestInit = signing === null ? {} : { method: 'POST', body: signing.output().trim() }
      const response = await fetch(withTestServer(address), post)
      assert.ok(response.ok, await response.text())
    },
    async stopServer() {
      assert.equal(await server.stop(), 0, server.output())
    },
    async close() {
      await server.stop()
      rmSync(folder, { recursive: true, force: true })
    }
  }
}

/** Starts Node.js with `folder` as its home, and without the settings of the user who runs the test. */
function startNode(commandLine: string, folder: string, timeout: number) {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(QUORUMBLE_.*|PORT|HOST|XDG_.*)$/.test(name))
  // As in a shell, double quotes keep an argument together.
  const args = commandLine.match(/"[^"]*"|\S+/g)!.map(arg => arg.replaceAll('"', ''))
  const child = spawn(process.execPath, args, {
    cwd: folder,
    env: { ...Object.fromEntries(inherited), HOME: folder, LOCALAPPDATA: folder, QUORUMBLE_BLOCK_INTERVAL: '500' },
    stdio: ['ignore', 'pipe', 'pipe', ...STOP_CHANNEL],
    timeout,
    killSignal: 'SIGKILL'
  })
  const streams = [child.stdout!, child.stderr!]
  let printed = ''
  for (const stream of streams) stream.on('data', (chunk: Buffer) => (printed += chunk.toString()))
  // Node emits no `close` for a child whose IPC channel the parent has closed.
  const ends = [once(child, 'exit'), ...streams.map(stream => once(stream, 'close'))]
  const exited = Promise.all(ends).then(() => child.exitCode)
  const until = (expectedOutput: RegExp) =>
    new Promise<void>((resolve, reject) => {
      for (const stream of streams) stream.on('data', () => expectedOutput.test(printed) && resolve())
      void exited.then(() =>
        reject(new Error(`The command exited without the expected output. It printed: ${printed}`))
      )
    })
  const stop = () => {
    if (child.exitCode === null) stopCleanly(child)
    return exited
  }
  return { output: () => printed, exited, until, stop }
}
