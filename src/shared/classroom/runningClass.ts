import { declareClass } from '../serverUrl.ts'
import type { ClassUpdate } from './classroom.ts'

async function fetchFresh(path: string, base: string): Promise<Response> {
  const response = await fetch(new URL(path, base), { cache: 'no-cache' })
  if (!response.ok) throw new Error(`${response.url} is not available (HTTP ${response.status}).`)
  return response
}

/**
 * Whether the site's server has a class that its teacher has not ended. It first asks for the page,
 * which a server marks while it has a class, because a static host has no API.
 * @param base any URL in the page's folder
 * @throws if the site does not answer
 */
export async function isClassRunningAt(base: string): Promise<boolean> {
  const page = await (await fetchFresh('index.html', base)).text()
  if (!page.includes(declareClass('<html'))) return false
  const { board } = (await (await fetchFresh('api/class?brief&since=0', base)).json()) as ClassUpdate
  return board?.isOver === false
}
