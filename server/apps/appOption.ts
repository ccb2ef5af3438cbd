/** Hosts the files that `--app` names. */
import { existsSync, statSync } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import type { ApiResult } from '#shared/apiResult'
import { checkAppSize, checkSelfContained, decodeAppFile } from '#shared/apps/appFile'
import type { AppFile } from '#shared/apps/apps'
import { expandHome } from '#platform/server/homePath'
import { StartError } from '../startError.ts'
import { newApp } from './hostedApps.ts'
import type { HostedApps } from './hostedApps.ts'
import type { Reporter } from '../reporter.ts'

const isFile = (path: string): boolean => existsSync(expandHome(path)) && statSync(expandHome(path)).isFile()

/** Splits a list at its commas, except at those that belong to the path of an existing file. */
export function splitPaths(list: string): string[] {
  const parts = list.split(',')
  const paths: string[] = []
  while (parts.length > 0) {
    const firstParts = (count: number): string => parts.slice(0, count).join().trim()
    const count =
      1 +
      Math.max(
        0,
        parts.findIndex((_, last) => isFile(firstParts(last + 1)))
      )
    paths.push(firstParts(count))
    parts.splice(0, count)
  }
  return paths.filter(path => path !== '')
}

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
export async function addAppFiles(hosted: HostedApps, paths: readonly string[], report: Reporter): Promise<void> {
  const names = paths.map(path => basename(path))
  const repeated = names.find((name, position) => names.indexOf(name) < position)
  if (repeated !== undefined)
    throw new StartError(`--app names two files called ${repeated}, and one would replace the other. Rename one.`)
  for (const path of paths) {
    const file = await readAppFile(resolve(expandHome(path)))
    const failure = file.ok ? await hosted.add(newApp(file.value, null)) : file
    if (failure !== null) throw new StartError(`--app: ${failure.message}`)
    const warning = file.ok ? checkSelfContained(file.value) : null
    if (warning !== null) report.warn(`--app: ${warning.message}`)
  }
}
