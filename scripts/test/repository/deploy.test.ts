/**
 * Checks that the commands and settings in Containerfile and deploy/quorumble.service exist in the
 * product. The tests run neither a container engine nor systemd.
 */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { readOptions } from '#server/cli/options/options'
import { STOP_TIMEOUT_MS } from '#server/cli/process/shutdown'
import { scratchFolder } from '#server/testing/released'

const COMMAND = fileURLToPath(new URL('../../../server/cli/command.ts', import.meta.url))
const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')
const { bin, engines } = JSON.parse(read('package.json')) as { bin: Record<string, string>; engines: { node: string } }
const [command] = Object.keys(bin)
const page = read('docs/guides/hosting.md')

/** Parses environment settings in the form `A=1 B=2`, which both files use. */
const parseSettings = (text: string): Record<string, string> =>
  Object.fromEntries(text.split(' ').map(each => each.split('=') as [string, string]))

/**
 * Parses `env` with the server's option parser, and also returns the variable names that the parser
 * read.
 */
function readServerOptions(env: Record<string, string>) {
  const known = new Set<string>()
  const watched = new Proxy(env, {
    get: (target, name: string) => {
      known.add(name)
      return target[name]
    }
  })
  return { options: readOptions([], watched), known: [...known] }
}

it('the server reads every environment variable that the manual mentions', () => {
  const named = [...(page + read('docs/reference/options.md')).matchAll(/`(QUORUMBLE_[A-Z_]+)/g)].map(
    match => match[1]!
  )
  expect(readServerOptions({}).known).toEqual(expect.arrayContaining(named))
  expect(named.length).toBeGreaterThan(10)
})

describe('Containerfile', () => {
  const text = read('Containerfile')
  const stages = text.split(/^(?=FROM )/m).slice(1)
  const last = stages.at(-1)!
  const instruction = (keyword: string, stageText = last) =>
    new RegExp(`^${keyword} (.+)$`, 'm').exec(stageText)?.[1] ?? ''
  const { options, known } = readServerOptions(parseSettings(instruction('ENV')))
  const volumes = instruction('VOLUME').split(' ')

  it('sets only environment variables that the server reads, and points the server at the declared volume and port', () => {
    expect(known).toEqual(expect.arrayContaining(Object.keys(parseSettings(instruction('ENV')))))
    expect(options).toMatchObject({
      host: '0.0.0.0',
      port: Number(instruction('EXPOSE')),
      dataDirectory: volumes[0]
    })
  })

  it('keeps the state folder in a second volume, which the documented command names', () => {
    expect(options.stateDirectory).toBe(`${volumes[1]}/quorumble`)
    const run = /^# (podman run .+)$/m.exec(text)![1]!
    expect([...run.matchAll(/-v [\w-]+:(\S+)/g)].map(match => match[1])).toEqual(volumes)
    expect(page).toContain(`\n${run}\n`)
  })

  it('runs as a non-root user that owns the volumes', () => {
    expect(instruction('USER')).toMatch(/^(?!root|0\b)\w+$/)
    expect(last).toContain(`chown ${instruction('USER')}:${instruction('USER')} ${instruction('VOLUME')}\n`)
  })

  it('starts the quorumble command from where npm installs it, on a supported Node version', () => {
    const prefix = /npm install --global --prefix (\S+)/.exec(stages[0]!)![1]!
    expect(instruction('COPY')).toBe(`--from=build ${prefix} ${prefix}`)
    expect(JSON.parse(instruction('ENTRYPOINT'))).toEqual([`${prefix}/bin/${command}`])
    const images = stages.map(stage => /^FROM node:(\d+)-slim/.exec(stage)![1])
    expect(new Set(images).size).toBe(1)
    expect(Number(images[0])).toBeGreaterThanOrEqual(Number(/\d+/.exec(engines.node)![0]))
  })

  it.each([
    [200, 0],
    [503, 1]
  ])(
    'has a health check that turns HTTP status %i from /healthz into exit code %i',
    { tags: 'slow' },
    async (status, code) => {
      const [program, ...args] = JSON.parse(/^HEALTHCHECK .*?CMD (\[.+\])$/m.exec(last)![1]!) as string[]
      const server = createServer((request, response) =>
        response.writeHead(request.url === '/healthz' ? status : 404).end()
      )
      await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
      const child = spawn(process.execPath, [COMMAND, ...args], {
        env: { ...process.env, QUORUMBLE_DATA: scratchFolder(), PORT: String((server.address() as AddressInfo).port) }
      })
      const exitCode = await new Promise(resolve => child.once('close', resolve))
      server.close()
      expect([program, exitCode]).toEqual([...JSON.parse(instruction('ENTRYPOINT')), code])
    }
  )
})

describe('quorumble.service', () => {
  const unit = read('deploy/quorumble.service')
  const entry = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(unit)?.[1] ?? ''
  const [data, state] = entry('StateDirectory')
    .split(' ')
    .map(name => `/var/lib/${name}`)

  it('starts the command from the install path given in docs/guides/hosting.md', () => {
    const prefix = /npm install --global --prefix (\S+)/.exec(page)![1]!
    expect(entry('ExecStart')).toBe(`${prefix}/bin/${command}`)
  })

  it('sets only environment variables that the server reads, and stores data in the service’s state directory', () => {
    const { options, known } = readServerOptions(parseSettings(entry('Environment')))
    const examples = [...unit.matchAll(/\b((?:QUORUMBLE_)?[A-Z]{4,})=\S/g)].map(match => match[1]!)
    expect(known).toEqual(expect.arrayContaining([...Object.keys(parseSettings(entry('Environment'))), ...examples]))
    expect(options).toMatchObject({ host: '127.0.0.1', dataDirectory: data })
  })

  it('keeps the state folder in a second lasting directory, which a rollback of the data leaves alone', () => {
    expect(readServerOptions(parseSettings(entry('Environment'))).options.stateDirectory).toBe(`${state}/quorumble`)
  })

  it('runs the server as an unprivileged user, and sets a stop timeout longer than the server’s own shutdown timeout', () => {
    expect([entry('DynamicUser'), entry('User'), entry('CapabilityBoundingSet')]).toEqual(['yes', '', ''])
    expect(Number(entry('TimeoutStopSec')) * 1000).toBeGreaterThan(STOP_TIMEOUT_MS)
  })
})
