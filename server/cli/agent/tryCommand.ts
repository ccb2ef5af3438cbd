/** The `quorumble try` command, which ranks agents. */
import { writeFile } from 'node:fs/promises'
import { shellArgument } from '#shared/contest/contest'
import { printLine } from '#platform/server/output'
import { StartError } from '../../startError.ts'
import { readShipped } from './shippedAgents.ts'
import type { TryOptions } from './tryOptions.ts'

/** @returns whether every entrant played */
export async function runTry(options: TryOptions): Promise<boolean> {
  if (options.new !== undefined) return writeStarter(options.new)
  if (options.isChaos) return (await import('./tryChaos.ts')).tryChaos(options)
  return (await import('./tryMatch.ts')).tryMatch(options)
}

async function writeStarter(name: string): Promise<true> {
  const path = /\.[cm]?js$/i.test(name) ? name : `${name}.js`
  await writeFile(path, readShipped('starter.js'), { flag: 'wx' }).catch((error: unknown) => {
    const { code } = error as NodeJS.ErrnoException
    throw new StartError(
      code === 'EEXIST'
        ? `${path} exists already. Give --new another name.`
        : `${path} cannot be written (${code}). Check the folder and its permissions.`
    )
  })
  printLine(`Wrote ${path}. To play it on each save, run: quorumble try ${shellArgument(path)} --watch`)
  return true
}
