/**
 * Reads the OpenAPI description that ships in the package. The relative path must also hold in the
 * bundled program, so this file has to stay one level below the package root.
 */
import { readFile } from 'node:fs/promises'

const FILE = new URL('../docs/openapi.json', import.meta.url)

let description: object | null = null

/** The address of the API is relative to `/api/openapi.json`, so it also holds below a proxy's path. */
export async function readOpenApi(): Promise<object> {
  return (description ??= { ...(JSON.parse(await readFile(FILE, 'utf8')) as object), servers: [{ url: '..' }] })
}
