/** Finds the agents that `quorumble try` enters. Every hand-in gets a row, or is named with a reason. */
import { stat } from 'node:fs/promises'
import { resolve, sep } from 'node:path'
import { MAX_ENTRANTS } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { compareText, groupByAgent } from '#shared/contest/contestEntrants'
import { expandHome } from '#platform/server/homePath'
import { StartError } from '../../startError.ts'
import { readClass } from '../../submissions/classList.ts'
import type { Student } from '../../submissions/studentOfEntry.ts'
import { hasWildcard, isZip, onDisk } from '../../submissions/submittedFiles.ts'
import { expandWildcards } from '../../submissions/wildcards.ts'
import { AGENTS, isDeclarations, ownerOf, readAgent } from './agentFiles.ts'
import { agentsOf, isIncidental } from './studentAgents.ts'
import type { PassedOver } from './studentAgents.ts'

export interface HandIns {
  /** In the order of their names. */
  entrants: Entrant[]
  /** The other files that might have been meant as an agent, in the order of their paths. */
  passedOver: PassedOver[]
  /** Whether any path is a folder or an archive. */
  isClass: boolean
}

/**
 * Prints the layout of folders and archives on standard error.
 * @param paths files, folders and zip archives, which may have wildcards and `~`
 * @param layout replaces the guess
 * @throws StartError if a path does not exist, the folders hold no agent, or there are more than `MAX_ENTRANTS`
 */
export async function readHandIns(paths: readonly string[], layout?: string): Promise<HandIns> {
  const { files, folders } = await sortPaths(paths)
  if (paths.length > 0 && files.length + folders.length === 0)
    throw new StartError(`${paths[0]} holds only types. Name the agent’s .js file.`)
  const isClass = folders.length > 0
  const outside = files.filter(file => !folders.some(folder => resolve(file).startsWith(resolve(folder) + sep)))
  const isOnlyPath = folders.length === 1 && outside.length === 0
  const students = isClass ? onePerHandIn(await readClass(folders, AGENTS, layout, isOnlyPath)) : []

  // A file that is also found in a folder enters once, under its student's name.
  const named = new Map(files.map(path => [resolve(path), onDisk(path, undefined, AGENTS.noun)]))
  for (const file of students.flatMap(student => student.files))
    if (named.delete(resolve(file.path))) file.isNamed = true
  const namedAgents = groupByAgent([...named.values()])
  refuseCrowd(namedAgents.size + students.filter(student => !isIncidental(student)).length)

  const entrants: Entrant[] = []
  const passedOver: PassedOver[] = []
  for (const student of students) {
    const found = await agentsOf(student)
    entrants.push(...found.entrants)
    for (const file of found.passedOver) passedOver.push(file)
  }
  if (isClass && entrants.length === 0)
    throw new StartError(`${folders[0]} has no agents. Name the folder that holds their .toml or .js files.`)
  for (const [name, group] of namedAgents) entrants.push(await readAgent(name, group))
  // An incidental file may have turned out to be an agent.
  refuseCrowd(entrants.length)
  return {
    entrants: withUniqueNames(entrants).sort((a, b) => compareText(a.name, b.name)),
    passedOver: passedOver.sort((a, b) => compareText(a.path, b.path)),
    isClass
  }
}

/** Expands the paths and drops repeated ones. An archive counts as a folder. */
async function sortPaths(paths: readonly string[]): Promise<{ files: string[]; folders: string[] }> {
  const expanded = await Promise.all(paths.map(path => expandWildcards(expandHome(path))))
  const files: string[] = []
  const folders: string[] = []
  for (const path of new Map(expanded.flat().map(each => [resolve(each), each])).values()) {
    const stats = await stat(path).catch((error: unknown) => {
      if (hasWildcard(path)) throw new StartError(`No file matches ${path}. Check the path, or name the folder.`)
      const { code } = error as NodeJS.ErrnoException
      throw new StartError(`${path} cannot be read (${code}). Check the path and its permissions.`)
    })
    if (stats.isDirectory() || isZip(path)) folders.push(path)
    else if (!isDeclarations(path)) files.push(path)
  }
  return { files, folders }
}

/** Joins the members of a group, who share a folder, and loose files such as `ada.js` and `ada.toml.txt`. */
function onePerHandIn(students: Student[]): Student[] {
  const keyOf = ({ layout, key, path }: Student): string =>
    layout === 'students' || layout === 'sections' ? ownerOf(key) : path
  return [...Map.groupBy(students, keyOf).values()].map(members => {
    const [first] = members as [Student]
    const names = new Set(members.map(({ name }) => ownerOf(name)))
    return { ...first, name: [...names].join(' & '), files: [...new Set(members.flatMap(({ files }) => files))] }
  })
}

function refuseCrowd(count: number): void {
  if (count > MAX_ENTRANTS)
    throw new StartError(`These are ${count} agents, and the limit is ${MAX_ENTRANTS}. Enter fewer files.`)
}

function withUniqueNames(entrants: Entrant[]): Entrant[] {
  const taken = new Set<string>()
  return entrants.map(entrant => {
    let { name } = entrant
    for (let copy = 2; taken.has(name); copy++) name = `${entrant.name} (${copy})`
    taken.add(name)
    return { ...entrant, name }
  })
}
