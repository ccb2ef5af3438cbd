/** Calls a server's `/api/class` as the teacher's screen and the students' pages do, but without nodes. */
import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { RunningServer } from '#e2e/support/server'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { classMessageHash } from '#core/classroom/classSigning'
import { createSigner } from '#core/crypto/ed25519'
import { toHex } from '#core/encoding/bytes'

export interface ClassApi {
  /** The teacher's secret. */
  readonly teacher: string
  /** Rejects if the server refuses the request. */
  readonly post: (body: object) => Promise<ClassUpdate>
}

export async function classApiOf({ dataDir, url }: RunningServer): Promise<ClassApi> {
  return {
    teacher: (await readFile(join(dataDir, 'teacher'), 'utf8')).trim(),
    post: async body => {
      const response = await fetch(`${url}/api/class`, { method: 'POST', body: JSON.stringify(body) })
      if (!response.ok) throw new Error(await response.text())
      return (await response.json()) as ClassUpdate
    }
  }
}

/** Returns the request with which a student with a new key joins. */
export function greetingOf(networkId: string, name: string): object {
  const signer = createSigner(randomBytes(32))
  const text = JSON.stringify({ at: Date.now(), name })
  const signature = toHex(signer.sign(classMessageHash(networkId, text)))
  return { text, publicKey: toHex(signer.publicKey), signature, brief: true }
}
