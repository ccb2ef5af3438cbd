/** Hosts the files that `--app` names. */
import { readFile, stat } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import type { ApiResult } from '#bridge/apiResult'
import { checkAppSize, decodeAppFile } from '#bridge/apps/appFile'
import type { AppFile } from '#bridge/apps/apps'
import { expandHome } from '#platform/server/homePath'
import { StartError } from '../cli/startError'
import { newApp } from './hostedApps'
import type { HostedApps } from './hostedApps'

async function readAppFile(path: string): Promise<ApiResult<AppFile>> {
  const name = basename(path)
  try {
    return checkAppSize(name, (await stat(path)).size) ?? decodeAppFile(name, await readFile(path))
  } catch (error) {
    const message = `${path} cannot be read (${(error as NodeJS.ErrnoException).code}). Give the path of one HTML file.`
    return { ok: false, code: 'bad-app-file', message }
  }
}

/** @throws StartError if a file cannot be hosted */
export async function addAppFiles(hosted: HostedApps, paths: readonly string[]): Promise<void> {
  const names = paths.map(path => basename(path))
  const repeated = names.find((name, position) => names.indexOf(name) < position)
  if (repeated !== undefined)
    throw new StartError(`--app names two files called ${repeated}, and one would replace the other. Rename one.`)
  for (const path of paths) {
    const file = await readAppFile(resolve(expandHome(path)))
    const failure = file.ok ? await hosted.add(newApp(file.value, null)) : file
    if (failure !== null) throw new StartError(`--app: ${failure.message}`)
  }
}
