/** `quorumble try --new`, which writes the starter and its types, and replaces no file. */
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { shellArgument } from '#shared/contest/contest'
import { expandHome } from '#platform/server/homePath'
import { printLine } from '#platform/server/output'
import { StartError } from '../../startError.ts'
import { readShipped } from './shippedAgents.ts'

/** The starter imports its types from this file, which all agents in a folder share. */
const TYPES_FILE = 'agent-types.d.ts'

export async function writeStarter(name: string): Promise<void> {
  const path = expandHome(/\.[cm]?js$/i.test(name) ? name : `${name}.js`)
  if (!(await create(path, readShipped('starter.js'))))
    throw new StartError(`${path} exists already. Give --new another name.`)

  const typesPath = join(dirname(path), TYPES_FILE)
  const types = readShipped(TYPES_FILE)
  if (await create(typesPath, types)) printLine(`Wrote ${path}, and ${typesPath} with the types for your editor.`)
  else if ((await readFile(typesPath, 'utf8').catch(() => null)) === types) printLine(`Wrote ${path}.`)
  else
    printLine(
      `Wrote ${path}. ${typesPath} differs from this release’s types, and was kept. To renew it, delete it and use --new again.`
    )
  printLine(`To play it on each save, run: quorumble try ${shellArgument(path)} --watch`)
}

/** @returns false if the file exists already */
async function create(path: string, text: string): Promise<boolean> {
  try {
    await writeFile(path, text, { flag: 'wx' })
    return true
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'EEXIST') return false
    throw new StartError(`${path} cannot be written (${code}). Check the folder and its permissions.`)
  }
}
