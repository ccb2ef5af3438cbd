/**
 * Installs the package into an empty folder and runs it as an unprivileged user, as a user without
 * the repository would.
 */
import { execFile, spawn } from 'node:child_process'
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { probePort } from './server.ts'
import { scaleTimeout, waitFor } from './wait.ts'
import { root } from '#scripts/build/runCommand'

/**
 * How the package is installed. The value `Containerfile` means running the npm commands from the
 * repository's Containerfile.
 */
export type Source = 'npm pack' | 'git URL' | 'Containerfile'

/**
 * The timeout for installing the package. It allows for an install from the git repository, in
 * which npm fetches the build dependencies and builds the package.
 */
const INSTALL_MS = 300_000
const START_MS = 30_000
/** The user and group ID of `nobody`, on every system that has a root user. */
const UNPRIVILEGED_UID = 65_534

/**
 * The environment for child processes, without the variables that npm and the test runner set for
 * this process.
 */
export const environment = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_|NODE_ENV$|NODE_OPTIONS$|VITEST|QUORUMBLE_|PORT$|HOST$)/i.test(name)
  )
)

export async function npm(cwd: string, ...args: string[]): Promise<void> {
  const quick = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error']
  await promisify(execFile)('npm', [...args, ...quick], {
    cwd,
    env: environment,
    timeout: Math.ceil(scaleTimeout(INSTALL_MS)),
    shell: process.platform === 'win32'
  })
}

export interface Installed {
  /** The folder that the package was installed into. */
  folder: string
  /** The home folder of the programs, in which they may write. */
  home: string
  /** The path of the installed `quorumble` program. */
  program: string
  /** The names of all installed packages. */
  packages: string[]
  /**
   * Runs the installed `quorumble` command until it exits. The `node` method below does the same
   * for a script in the folder.
   */
  command(...args: string[]): Promise<ExitResult>
  node(...args: string[]): Promise<ExitResult>
  /** Runs the server on a free port until `stop` is called, which returns the exit code. */
  serve(...args: string[]): Promise<{ url: string; output(): string; stop(): Promise<number | null> }>
  remove(): Promise<void>
}

interface ExitResult {
  code: number | null
  output: string
}

/**
 * The install function for each installation method. Each function returns the path of the
 * installed `quorumble` program.
 */
const INSTALL: Record<Source, (top: string, folder: string) => Promise<string>> = {
  'npm pack': async (top, folder) => {
    await npm(root, 'pack', '--pack-destination', top)
    const file = (await readdir(top)).find(name => name.endsWith('.tgz'))
    await npm(folder, 'install', join(top, file!))
    return join(folder, 'node_modules', 'quorumble', 'program', 'quorumble.mjs')
  },
  'git URL': async (_, folder) => {
    await npm(folder, 'install', `git+${pathToFileURL(root).href}`)
    return join(folder, 'node_modules', 'quorumble', 'program', 'quorumble.mjs')
  },
  Containerfile: async (top, folder) => {
    const localise = (text: string): string => text.replaceAll('/tmp', top).replaceAll('/opt/quorumble', folder)
    const text = await readFile(join(root, 'Containerfile'), 'utf8')
    for (const [, step] of text.matchAll(/^RUN (npm .+)$/gm))
      await promisify(execFile)('sh', ['-c', localise(step!)], { cwd: root, env: environment })
    return localise(/^ENTRYPOINT \["(.+)"\]$/m.exec(text)![1]!)
  }
}

export async function install(source: Source): Promise<Installed> {
  const top = await mkdtemp(join(tmpdir(), 'quorumble-installed-'))
  const [folder, home] = [join(top, 'empty'), join(top, 'home')]
  const user = process.getuid?.() === 0 ? { uid: UNPRIVILEGED_UID, gid: UNPRIVILEGED_UID } : {}
  await chmod(top, 0o755)
  for (const each of [folder, home]) await mkdir(each)
  if (user.uid !== undefined) await chown(home, user.uid, user.gid)
  const remove = () => rm(top, { recursive: true, force: true })
  const program = await INSTALL[source](top, folder).catch(async (error: unknown) => {
    await remove()
    throw error
  })
  const start = (args: readonly string[]) => {
    const child = spawn(process.execPath, args, {
      cwd: folder,
      env: { ...environment, HOME: home, XDG_DATA_HOME: '' },
      ...user
    })
    let printed = ''
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => (printed += chunk.toString()))
    const end = new Promise<number | null>(resolve => child.once('close', resolve))
    return { child, end, output: () => printed }
  }
  const node = async (...args: string[]) => {
    const { end, output } = start(args)
    return { code: await end, output: output() }
  }
  // Count every package directly inside a `node_modules` folder, at any depth.
  const packages = (await readdir(folder, { recursive: true })).flatMap(
    path => /(?:^|[\\/])node_modules[\\/](@[^\\/]+[\\/][^\\/]+|[^@.\\/][^\\/]*)$/.exec(path)?.[1] ?? []
  )
  return {
    folder,
    home,
    program,
    packages,
    remove,
    node,
    command: (...args) => node(program, ...args),
    serve: async (...args) => {
      const port = await probePort(0)
      const { child, end, output } = start([program, ...args, '--port', String(port)])
      const url = `http://127.0.0.1:${port}`
      const stop = () => {
        child.kill('SIGTERM')
        return end
      }
      const health = async () =>
        child.exitCode === null
          ? (await fetch(`${url}/healthz`)).ok
          : Promise.reject(new Error(`The server exited: ${output()}`))
      await waitFor(`the installed server at ${url}`, health, Boolean, START_MS).catch(async (error: unknown) => {
        await stop()
        throw error
      })
      return { url, output, stop }
    }
  }
}
