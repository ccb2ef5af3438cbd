/** Fetches and opens the backups of a server's rooms. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { Download } from '#shared/rooms/roomsApi'
import { runTransfer } from '../cli/backup/transferCommand.ts'
import { readOptions } from '../cli/options/options.ts'
import { scratchFolder } from './released.ts'

/** Saves the file that the answer to a `download` call offers, and returns its path. */
export async function saveDownload(url: string, answer: { status: number; body: unknown }): Promise<string> {
  expect(answer.status, JSON.stringify(answer.body)).toBe(200)
  const response = await fetch(url + (answer.body as Download).path)
  const file = join(scratchFolder(), 'room.node')
  writeFileSync(file, await response.bytes())
  return file
}

/** Runs `--import` or `--export`, and returns its summary. */
export const transfer = (data: string, args: string[], passphrase?: string): Promise<string> =>
  runTransfer(readOptions(['--data', data, ...args], { QUORUMBLE_PASSPHRASE: passphrase })!)
