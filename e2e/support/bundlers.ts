/**
 * Builds a user's page with the common bundlers, none of which gets a configuration file. Their versions
 * are locked in `bundlers/`, apart from the project's own dependencies, because only two specs need them.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { environment, npm } from './installed.ts'
import { probePort } from './server.ts'
import { startUserSite } from './userSite.ts'
import { scaleTimeout, waitFor } from './wait.ts'

/** The time after which a bundler that hangs is ended. */
const BUILD_MS = 120_000

const VITE = '../node_modules/vite/bin/vite.js'

interface Site {
  port: number
  stop(): Promise<void>
}

const pageWith = (script: string): string => `<!doctype html><script type="module" src="${script}"></script>`

const runIn = (folder: string, file: string, ...args: string[]) =>
  promisify(execFile)(file, args, { cwd: folder, env: environment, timeout: Math.ceil(scaleTimeout(BUILD_MS)) })

async function serveScript(file: string): Promise<Site> {
  const site = await startUserSite()
  site.files.set('/', { text: pageWith('/main.js') })
  site.files.set('/main.js', { text: await readFile(file, 'utf8') })
  return site
}

async function serveWithVite(folder: string, command: 'dev' | 'preview'): Promise<Site> {
  const port = await probePort(0)
  const args = [VITE, command, '--host', '127.0.0.1', '--port', String(port)]
  const child = spawn(process.execPath, args, { cwd: folder, env: environment, stdio: ['pipe', 'ignore', 'inherit'] })
  const exit = once(child, 'exit')
  const stop = async () => {
    child.kill()
    await exit
  }
  const isUp = async () => (await fetch(`http://127.0.0.1:${port}/`)).ok
  await waitFor(`vite ${command}`, isUp, Boolean, BUILD_MS).catch(async (error: unknown) => {
    await stop()
    throw error
  })
  return { port, stop }
}

/** Each builds `src/index.js` in the folder, and serves a page that runs it. */
export const BUNDLERS: Record<string, (folder: string) => Promise<Site>> = {
  'Vite in development': folder => serveWithVite(folder, 'dev'),
  'a Vite build': async folder => {
    await runIn(folder, process.execPath, VITE, 'build')
    return serveWithVite(folder, 'preview')
  },
  webpack: async folder => {
    await runIn(folder, process.execPath, '../node_modules/webpack/bin/webpack.js')
    return serveScript(join(folder, 'dist/main.js'))
  },
  esbuild: async folder => {
    await runIn(
      folder,
      process.execPath,
      '../node_modules/esbuild/bin/esbuild',
      'src/index.js',
      '--bundle',
      '--outdir=out'
    )
    return serveScript(join(folder, 'out/index.js'))
  }
}

/** Installs the bundlers one level above the user's project, where Node finds them. */
export async function installBundlers(folder: string): Promise<void> {
  await cp(new URL('bundlers', import.meta.url), join(folder, '..'), { recursive: true })
  await npm(join(folder, '..'), 'ci', '--ignore-scripts')
}

/** Writes the files into a new folder of the project, and builds them. @returns the path of the built page */
export async function buildWithVite(folder: string, name: string, files: Record<string, string>): Promise<string> {
  await mkdir(join(folder, name))
  for (const [file, text] of Object.entries(files)) await writeFile(join(folder, name, file), text)
  await runIn(folder, process.execPath, VITE, 'build', name)
  return join(folder, name, 'dist/index.html')
}

export async function createProject(folder: string, program: string): Promise<void> {
  await mkdir(join(folder, 'src'))
  await writeFile(join(folder, 'src/index.js'), program)
  await writeFile(join(folder, 'index.html'), pageWith('/src/index.js'))
  await installBundlers(folder)
}
