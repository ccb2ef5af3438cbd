/** Runs a server in this process, and acts as its teacher and students through `/api/class`. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { classMessageHash } from '#classHost/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { readOptions } from '../cli/options/options.ts'
import { openNode } from '../room/openNode.ts'
import { startServer } from '../listener/server.ts'
import { scratchFolder } from './released.ts'

export async function serveClass(data = scratchFolder(), ...args: string[]) {
  const options = readOptions(['--data', data, ...args], {})!
  const server = await startServer({ ...options, port: 0 }, openNode, join(data, 'none'))
  let stopping: Promise<void> | undefined
  const stop = () => (stopping ??= server.stop())
  onTestFinished(stop)
  return { ...classAt(server.port, server.secret!), data, stop }
}

/**
 * Acts as the teacher and the students of the server at this port.
 * @param room the path of a room other than the main one
 */
export function classAt(port: number, secret: string, room = '') {
  const url = `http://127.0.0.1:${port}/${room}`.slice(0, -1)

  async function call(path: string, body?: object, headers = {}) {
    const init = body && { method: 'POST', body: JSON.stringify(body) }
    const response = await fetch(`${url}/api/${path}`, { ...init, headers })
    const reply = (await response.json()) as ClassUpdate
    const [type, cookie] = ['content-type', 'set-cookie'].map(name => response.headers.get(name))
    return { status: response.status, type, cookie, ...reply }
  }
  const teach = (command?: object) => call('class', { teacher: secret, do: command })

  /** Greets the class with the key of this number. */
  async function enter(number: number, name: string, headers = {}) {
    const { now, board, invitation } = await teach()
    const signer = signerAt(number)
    const publicKey = toHex(signer.publicKey)
    const text = JSON.stringify({ at: now, name, code: invitation!.code })
    const signature = toHex(signer.sign(classMessageHash(board!.networkId, text)))
    const { cookie, token } = await call('class', { text, publicKey, signature }, headers)
    return { publicKey, token, cookie, send: (message = {}) => call('class', { token, ...message }) }
  }
  return { url, secret, call, teach, enter }
}

/** Returns the contents of all files below a folder as one text. */
export const textOfFolder = (folder: string): string =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
    .join()
