/**
 * Reads the value of an environment variable. A shell, systemd and Compose remove the quotes around a
 * value, but `docker run --env-file` and `set` on Windows keep them, and may add a space or a carriage return.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { printError } from '#platform/server/output'
import { StartError } from '../../startError.ts'

export type Environment = Readonly<Record<string, string | undefined>>

const QUOTED = /^"([^"]*)"$|^'([^']*)'$/

/** Removes one pair of quotes that encloses the whole text. */
export const unquote = (text: string): string => text.replace(QUOTED, '$1$2')

/** Returns the value without enclosing quotes and white space. */
export function readVariable(env: Environment, name: string): string | undefined {
  const text = env[name]
  return text === undefined ? undefined : unquote(text.trim()).trim()
}

/**
 * Like `readVariable`, for a file or folder. Releases up to 0.8.0 took the quotes as part of the name,
 * so a path that exists under that name stays in use.
 * @throws StartError if a quote does not enclose the whole path
 */
export function readPathVariable(env: Environment, name: string): string | undefined {
  const literal = env[name]?.trim()
  if (literal === undefined || !/^["']/.test(literal)) return literal
  if (existsSync(literal)) {
    printError(
      `Warning: ${name} has quotes, and ${resolve(literal)} exists with them in its name, so that is used. ` +
        'Move it to where you meant it to be, and then remove the quotes.'
    )
    return literal
  }
  if (!QUOTED.test(literal))
    throw new StartError(`${name} is ${literal}, whose quotes do not enclose the whole path. Give only the path.`)
  return readVariable(env, name)
}

/**
 * Warns if a secret has enclosing quotes. They stay part of it, because a key or another server may
 * already depend on them.
 * @param remedy what to do if the quotes are not meant
 */
export function warnOfQuotedSecret(name: string, secret: string, remedy: string): void {
  if (!QUOTED.test(secret)) return
  printError(
    `Warning: ${name} is enclosed in quotes, which count as part of it. Docker's --env-file keeps them. ` +
      `${remedy} If they are meant, use ${name}_FILE instead.`
  )
}
