/** Finds the two checkouts that are compared, and loads their source. */
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

/** Something of the last release, and the same thing of this checkout. */
export type Pair<T> = readonly [before: T, after: T]

export const THIS_CHECKOUT = fileURLToPath(new URL('../..', import.meta.url))

/** @throws if `QUORUMBLE_RELEASE` names no checkout with packages */
export function findCheckouts(): Pair<string> {
  const folder = process.env['QUORUMBLE_RELEASE'] ?? ''
  if (folder === '' || !['src', 'node_modules'].every(name => existsSync(join(folder, name))))
    throw new Error('Set QUORUMBLE_RELEASE to a checkout of the last release in which "npm ci" has run.')
  return [resolve(folder), THIS_CHECKOUT]
}

export async function forBoth<T, R>([before, after]: Pair<T>, make: (side: T) => R | Promise<R>): Promise<Pair<R>> {
  return [await make(before), await make(after)]
}

/** @throws if the file has moved */
export function sourceFile(checkout: string, path: string): string {
  const file = join(checkout, path)
  if (!existsSync(file)) throw new Error(`${file} does not exist. If it has moved, update scripts/release.`)
  return file
}

/** @throws if the file or its export has moved */
export async function load<T>(checkout: string, path: string, name: string): Promise<T> {
  const file = sourceFile(checkout, path)
  const exported = ((await import(pathToFileURL(file).href)) as Record<string, T | undefined>)[name]
  if (exported === undefined)
    throw new Error(`${file} does not export ${name}. If it has moved, update scripts/release.`)
  return exported
}
