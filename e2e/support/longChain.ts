/**
 * Creates a server data folder with a chain of real blocks (see scripts/test/fixtures/makeChain.ts). The chain is
 * generated once and cached in `.cache/`.
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { programFile } from '#scripts/build/testPrograms'
import type { ChainOptions, GeneratedChain } from '#scripts/test/fixtures/makeChain'

export async function longChain(options: ChainOptions): Promise<GeneratedChain> {
  const { stdout } = await promisify(execFile)(process.execPath, [
    await programFile('makeChain'),
    JSON.stringify(options)
  ])
  return JSON.parse(stdout) as GeneratedChain
}
