/** Calls a server's `/api/class` as the teacher's screen and the students' pages do, but without nodes. */
import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RunningServer } from '#e2e/support/server'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { classMessageHash } from '#classHost/classSigning'
import { createSigner } from '#core/crypto/ed25519'
import type { Signer } from '#core/crypto/ed25519'
import { toHex } from '#core/encoding/bytes'

export interface ClassApi {
  /** The teacher's secret. */
  readonly teacher: string
  /** Rejects if the server refuses the request. */
  readonly post: (body: object) => Promise<ClassUpdate>
}

export async function readUpdate(response: Response): Promise<ClassUpdate> {
  if (!response.ok) throw new Error(await response.text())
  return (await response.json()) as ClassUpdate
}

export async function classApiOf({ dataDir, url }: RunningServer): Promise<ClassApi> {
  return {
    teacher: (await readFile(join(dataDir, 'teacher'), 'utf8')).trim(),
    post: body => fetch(`${url}/api/class`, { method: 'POST', body: JSON.stringify(body) }).then(readUpdate)
  }
}

export const newSigner = (): Signer => createSigner(randomBytes(32))

/**
 * Returns the request with which a student joins after scanning the QR code.
 * @param teachersUpdate a reply to the teacher that has the board
 */
export function greetingOf(teachersUpdate: ClassUpdate, name: string, signer = newSigner()): object {
  const { board, invitation } = teachersUpdate
  const text = JSON.stringify({ at: Date.now(), name, code: invitation?.secret })
  const signature = toHex(signer.sign(classMessageHash(board!.networkId, text)))
  return { text, publicKey: toHex(signer.publicKey), signature, brief: true }
}

/**
 * Returns the request with which a student answers the open question.
 * @param teachersUpdate the reply to the teacher's `ask`
 */
export function answerOf({ board, invitation }: ClassUpdate, token: string, option: number): object {
  const answer = { question: board!.question!.id, option }
  // The release that a benchmark compares with may be from before invitations and students' commands.
  const input = invitation === undefined ? { answer } : { do: { kind: 'answer', ...answer } }
  return { token, brief: true, ...input }
}
