/** Gets the addresses of the teacher's screen and of the teacher's projector view. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Page } from 'playwright-core'
import { programFile } from '#scripts/build/testPrograms'
import type { RunningServer } from './server.ts'

/** Does what an operator does when the server's output is redirected. */
export async function teacherUrlOf({ dataDir, port }: Pick<RunningServer, 'dataDir' | 'port'>): Promise<string> {
  const args = [await programFile('server'), '--teacher-url', '--data', dataDir, '--port', String(port)]
  return (await promisify(execFile)(process.execPath, args)).stdout.trim()
}

/** Returns the hash of the teacher's link to the projector view. Without its key, a projector shows no typed names. */
export async function projectorHashOn(teacher: Page): Promise<string> {
  return (await teacher.getByRole('link', { name: 'Projector view' }).getAttribute('href'))!
}

/** Returns the hash of the link in the class's QR code. Like the teacher's screen, this opens a lesson. */
export async function invitationHashOf(server: Pick<RunningServer, 'dataDir' | 'port' | 'url'>): Promise<string> {
  const body = JSON.stringify({ teacher: (await teacherUrlOf(server)).split('teacher=')[1] })
  const response = await fetch(`${server.url}/api/class`, { method: 'POST', body })
  const { invitation } = (await response.json()) as { invitation: { secret: string } }
  return `#/?class=${invitation.secret}`
}
