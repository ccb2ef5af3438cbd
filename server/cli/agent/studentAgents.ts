/** Finds the agent among one student's files, and gives the reason for every file that it leaves out. */
import { failedEntrant, groupByAgent } from '#shared/contest/contestEntrants'
import type { Entrant } from '#shared/contest/contest'
import { attemptToGrade, mayHoldCode } from '../../submissions/attempts.ts'
import type { OwnFile } from '../../submissions/attempts.ts'
import type { Student } from '../../submissions/studentOfEntry.ts'
import { CODE, PROJECT_FOLDER } from '../../submissions/submittedFiles.ts'
import { AGENTS, hasUsualName, isConfiguration, isDeclarations, readAgent, sourceOf } from './agentFiles.ts'
import { chooseAgent, definesDecide, hasSyntaxError } from './chooseAgent.ts'

/** The scripts of one student that `quorumble try` reads in search of agents. */
const MAX_STUDENT_SCRIPTS = 200
/** A message about a missing agent names this many of the files that are there. */
const MAX_NAMED_FILES = 3
/** The files of one student that are listed for the same reason. The rest are counted, so that the ranking stays in view. */
const MAX_LISTED_FILES = 5

export interface PassedOver {
  path: string
  /** A sentence. */
  reason: string
}

/** Whether the entry of a class's folder may be nobody's work, such as `notes.txt`, `utils.js` or `tests/`. */
export function isIncidental({ layout, name, files }: Student): boolean {
  if (layout !== 'students' && layout !== 'sections') return false
  if (files.some(({ isLoose }) => !isLoose)) return PROJECT_FOLDER.test(name)
  return files.every(file => {
    const fileName = file.parts.join('/')
    return !mayHoldCode({ ...file, name: fileName }, AGENTS) || AGENTS.isSupport(fileName)
  })
}

/** @returns one entrant, unless the student is incidental or the command line names several of their files */
export async function agentsOf(student: Student): Promise<{ entrants: Entrant[]; passedOver: PassedOver[] }> {
  const { files: all, otherCode, isOrderKnown } = await attemptToGrade(student, AGENTS)
  const files = all.filter(({ name }) => !isDeclarations(name))
  const code = files.filter(file => file.isNamed || mayHoldCode(file, AGENTS)).sort(likeliestFirst)
  const ofOtherAttempts = otherCode.map(({ path }) => ({
    path,
    reason: 'Only the latest attempt with an agent is entered.'
  }))
  if (!isOrderKnown) {
    const reason = 'The dates of the attempts cannot be read. Remove all but the latest.'
    const passedOver = [...code, ...otherCode].map(({ path }) => ({ path, reason }))
    return { entrants: [failedEntrant(student.name, reason)], passedOver: shortened(passedOver) }
  }

  const scripts = code.filter(({ name }) => CODE.test(name))
  const unread = new Set(scripts.slice(MAX_STUDENT_SCRIPTS).filter(({ isNamed }) => !isNamed))
  const candidates = [...code.filter(file => !unread.has(file)), ...otherCode.filter(({ isNamed }) => isNamed)]
  const sources = new Map<OwnFile, string>()
  for (const script of scripts.slice(0, MAX_STUDENT_SCRIPTS)) sources.set(script, await sourceOf(script))
  const chosen = chooseAgent(candidates, sources, !isIncidental(student))

  const entrants: Entrant[] = []
  const isOnePair = chosen.length === 2 && chosen.filter(({ name }) => isConfiguration(name)).length === 1
  const agents = isOnePair ? new Map([['', chosen]]) : groupByAgent(chosen)
  for (const [name, group] of agents)
    entrants.push(await readAgent(agents.size === 1 ? student.name : `${student.name}/${name}`, group))

  const passedOver = ofOtherAttempts.filter(({ path }) => !chosen.some(file => file.path === path))
  for (const file of code.filter(each => !chosen.includes(each))) {
    const reason = unread.has(file)
      ? `The hand-in has more than ${MAX_STUDENT_SCRIPTS} scripts. Remove those that are not agents.`
      : await reasonToPassOver(file, sources.get(file), chosen)
    passedOver.push({ path: file.path, reason })
  }
  if (entrants.length > 0) return { entrants, passedOver: shortened(passedOver) }
  if (!isIncidental(student))
    return {
      entrants: [failedEntrant(student.name, describeMissing(student, files))],
      passedOver: shortened(passedOver)
    }
  // A loose file may be a student's work in the wrong format.
  for (const { path } of files.filter(file => file.isLoose && !code.includes(file)))
    passedOver.push({ path, reason: 'It is not a .js, .toml or .zip file.' })
  return { entrants, passedOver: shortened(passedOver) }
}

function likeliestFirst(a: OwnFile, b: OwnFile): number {
  return Number(hasUsualName(b.name)) - Number(hasUsualName(a.name)) || a.parts.length - b.parts.length
}

async function reasonToPassOver(file: OwnFile, source: string | undefined, chosen: OwnFile[]): Promise<string> {
  if (file.problem !== undefined) return file.problem
  if (AGENTS.isSupport(file.name)) return 'Its name is that of a test, a helper or the settings of a tool.'
  const hasOneEntry = `Each student has one entry, and this one’s is ${chosen.map(({ name }) => name).join(' with ')}.`
  if (isConfiguration(file.name)) return hasOneEntry
  const { problem } = await readAgent(file.name, [{ ...file, path: file.name }])
  if (problem !== undefined) return problem.message
  if (!definesDecide(source)) return 'It does not define decide, and an agent cannot import other files.'
  if (hasSyntaxError(source!)) return `It has a syntax error. ${hasOneEntry}`
  return `${hasOneEntry} To enter this file instead, add its path to the command.`
}

function shortened(files: PassedOver[]): PassedOver[] {
  return [...Map.groupBy(files, ({ reason }) => reason)].flatMap(([reason, alike]) => {
    if (alike.length <= MAX_LISTED_FILES) return alike
    return [{ path: alike[0]!.path, reason: `${reason} The same holds for ${alike.length - 1} more files.` }]
  })
}

function describeMissing({ path }: Student, files: OwnFile[]): string {
  const found = files.slice(0, MAX_NAMED_FILES).map(({ name }) => name)
  if (files.length > MAX_NAMED_FILES) found.push('and more')
  return `${path} holds no agent. It has ${found.join(', ') || 'no files'}. Hand in a .js file that defines decide, or a .toml file.`
}
