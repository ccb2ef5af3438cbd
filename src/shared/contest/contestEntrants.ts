/** Turns the files of a workshop into the entrants of a contest. */
import { MAX_AGENT_FILE_BYTES } from './contest.ts'
import type { Entrant, EntryProblem } from './contest.ts'
import { plainTextOf } from '../text/fileText.ts'

/**
 * Accepts a trailing `.txt`, because Notepad appends it and Windows hides it from the user. A learning platform may
 * number a second upload before it, as in `agent.js-1.txt`.
 */
const AGENT_EXTENSION = /\.(toml|[cm]?js)(?:(?:-[\da-f-]+| ?\(\d+\))?\.txt)?$/i

export const isTypeScript = (path: string): boolean => /\.[cm]?ts(?:\.txt)?$/i.test(path)
export const withoutAgentExtension = (path: string): string => path.replace(AGENT_EXTENSION, '').normalize()

export interface AgentFile {
  /** Folders are separated by `/`. */
  readonly path: string
  readonly size: number
  /** Is called only if the file's name and size are those of an agent. A string says why it cannot be read. */
  read(): Promise<ArrayBuffer | Uint8Array | string>
}

/** Returns the part of an agent that a file holds, judging by its name, or null for another file. */
export function agentPartOf(path: string): 'toml' | 'script' | null {
  const extension = AGENT_EXTENSION.exec(path)?.[1]?.toLowerCase()
  return extension === undefined ? null : extension === 'toml' ? 'toml' : 'script'
}

/**
 * A configuration and a script whose paths differ only in the extension form one entrant. It is
 * named after that path, without the folders that all files share. An unusable file gives an entrant
 * with a problem.
 * @returns the entrants in the order of their names
 */
export async function readEntrants(files: readonly AgentFile[]): Promise<Entrant[]> {
  const entrants: Entrant[] = []
  for (const [name, group] of groupByAgent(files)) entrants.push(await readEntrant(name, group))
  return entrants.sort((a, b) => compareText(a.name, b.name))
}

/** Returns the files of each entrant by its name, as `readEntrants` pairs them. */
export function groupByAgent<File extends { path: string }>(files: readonly File[]): Map<string, File[]> {
  const start = sharedFolder(files.map(({ path }) => path)).length
  const groups = new Map<string, File[]>()
  for (const file of files.toSorted((a, b) => compareText(a.path, b.path))) {
    const name = withoutAgentExtension(file.path.slice(start))
    groups.set(name, [...(groups.get(name) ?? []), file])
  }
  return groups
}

export function failedEntrant(name: string, message: string, files: Entrant['files'] = {}): Entrant {
  const problem: EntryProblem = { part: null, line: null, message }
  return { kind: 'file', name, program: { toml: '', script: null }, files, problem }
}

/** Compares code units, so that the order is the same in every locale. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Returns the folder that contains all of the paths, with its trailing slash, or an empty string. */
export function sharedFolder([first = '', ...others]: readonly string[]): string {
  let folder = first.slice(0, first.lastIndexOf('/') + 1)
  while (!others.every(path => path.startsWith(folder))) folder = folder.replace(/[^/]*\/$/, '')
  return folder
}

export async function readEntrant(name: string, group: readonly AgentFile[]): Promise<Entrant> {
  const files: { toml?: string; script?: string } = {}
  const texts: typeof files = {}
  const failed = (message: string): Entrant => failedEntrant(name, message, files)
  for (const file of group) {
    const { path, size } = file
    const part = agentPartOf(path)
    if (isTypeScript(path))
      return failed(`${path} is TypeScript, which is not run. Remove the types, and save the agent as a .js file.`)
    if (part === null) return failed(`${path} is not a TOML or JavaScript file. Its name must end in .toml or .js.`)
    if (files[part] !== undefined) return failed(`${files[part]} and ${path} belong to the same agent. Remove one.`)
    files[part] = path
    if (size > MAX_AGENT_FILE_BYTES)
      return failed(`${path} is larger than ${MAX_AGENT_FILE_BYTES / 1000} kB, so it is not a configuration or script.`)
    const bytes = await file.read().catch(() => null)
    if (bytes === null) return failed(`${path} cannot be read. Check that it still exists, and its permissions.`)
    if (typeof bytes === 'string') return failed(`${path}: ${bytes}`)
    const text = plainTextOf(path, bytes)
    if (!text.ok) return failed(text.message)
    texts[part] = text.value
  }
  return { kind: 'file', name, program: { toml: texts.toml ?? '', script: texts.script ?? null }, files }
}

/** Describes a problem with the file and line in which it lies, as far as they are known. */
export function describeProblem({ files }: Entrant, { part, line, message }: EntryProblem): string {
  const place = [part === null ? undefined : files?.[part], line === null ? undefined : `line ${line}`]
  const known = place.filter(each => each !== undefined).join(', ')
  return known === '' ? message : `${known}: ${message}`
}
