/** Chooses the agents among one student's files, and gives the reason for every file that it leaves out. */
import { failedEntrant, groupByAgent, isTypeScript, withoutAgentExtension } from '#shared/contest/contestEntrants'
import type { Entrant } from '#shared/contest/contest'
import { attemptToGrade, mayHoldCode } from '../../submissions/attempts.ts'
import type { OwnFile } from '../../submissions/attempts.ts'
import type { Student } from '../../submissions/studentOfEntry.ts'
import { CODE, isHelper, PROJECT_FOLDER } from '../../submissions/submittedFiles.ts'
import { AGENTS, definesDecide, hasUsualName, isConfiguration, readAgent } from './agentFiles.ts'

/** The scripts of one student that `quorumble try` reads in search of agents. */
const MAX_STUDENT_SCRIPTS = 200
/** A message about a missing agent names this many of the files that are there. */
const MAX_NAMED_FILES = 3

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

/** @returns at least one entrant, unless the student is incidental */
export async function agentsOf(student: Student): Promise<{ entrants: Entrant[]; passedOver: PassedOver[] }> {
  const { files, otherCode, isOrderKnown } = await attemptToGrade(student, AGENTS)
  const code = files.filter(file => file.isNamed || mayHoldCode(file, AGENTS)).sort(likeliestFirst)
  const ofOtherAttempts = otherCode.map(({ path }) => ({
    path,
    reason: 'Only the latest attempt with an agent is entered.'
  }))
  if (!isOrderKnown) {
    const reason = 'The dates of the attempts cannot be read. Remove all but the latest.'
    const passedOver = [...code, ...otherCode].map(({ path }) => ({ path, reason }))
    return { entrants: [failedEntrant(student.name, reason)], passedOver }
  }

  const scripts = code.filter(({ name }) => CODE.test(name))
  const deciding: OwnFile[] = []
  for (const script of scripts.slice(0, MAX_STUDENT_SCRIPTS)) if (await definesDecide(script)) deciding.push(script)
  const chosen = [...chooseFiles(code, deciding, !isIncidental(student)), ...otherCode.filter(({ isNamed }) => isNamed)]

  const entrants: Entrant[] = []
  const isOnePair = chosen.length === 2 && chosen.filter(({ name }) => isConfiguration(name)).length === 1
  const agents = isOnePair ? new Map([['', chosen]]) : groupByAgent(chosen)
  for (const [name, group] of agents)
    entrants.push(await readAgent(agents.size === 1 ? student.name : `${student.name}/${name}`, group))

  const passedOver = ofOtherAttempts.filter(({ path }) => !chosen.some(file => file.path === path))
  for (const file of code.filter(each => !chosen.includes(each))) {
    const isUnread = scripts.includes(file, MAX_STUDENT_SCRIPTS)
    const reason = isUnread
      ? `The hand-in has more than ${MAX_STUDENT_SCRIPTS} scripts. Remove those that are not agents.`
      : await reasonToPassOver(file)
    passedOver.push({ path: file.path, reason })
  }
  if (entrants.length > 0) return { entrants, passedOver }
  if (!isIncidental(student))
    return { entrants: [failedEntrant(student.name, describeMissing(student, files))], passedOver }
  // A loose file may be a student's work in the wrong format.
  for (const { path } of files.filter(file => file.isLoose && !code.includes(file)))
    passedOver.push({ path, reason: 'It is not a .js, .toml or .zip file.' })
  return { entrants, passedOver }
}

function likeliestFirst(a: OwnFile, b: OwnFile): number {
  return Number(hasUsualName(b.name)) - Number(hasUsualName(a.name)) || a.parts.length - b.parts.length
}

/**
 * @param deciding the scripts that define `decide`
 * @param needsRow whether a file that cannot play is better than none
 */
function chooseFiles(code: OwnFile[], deciding: OwnFile[], needsRow: boolean): OwnFile[] {
  const own = code.filter(({ name }) => !AGENTS.isSupport(name))
  const configurations = own.filter(({ name }) => isConfiguration(name))
  const configured = new Set(configurations.map(({ path }) => withoutAgentExtension(path)))
  const runnable = deciding.filter(({ name }) => !isTypeScript(name))
  const scripts = code.filter(file => {
    if (isConfiguration(file.name)) return false
    const isAgent = runnable.includes(file) && !isHelper(file.name)
    return isAgent || configured.has(withoutAgentExtension(file.path))
  })
  if (scripts.length === 0) {
    // A broken script gets the row, so that a configuration does not play without it.
    const broken = needsRow ? own.filter(({ name }) => !isConfiguration(name)) : []
    const mayBeTest = configurations.length === 0 ? runnable : []
    scripts.push(...[...broken.filter(file => deciding.includes(file)), ...mayBeTest, ...broken].slice(0, 1))
  }
  return code.filter(file => file.isNamed || scripts.includes(file) || configurations.includes(file))
}

async function reasonToPassOver(file: OwnFile): Promise<string> {
  if (file.problem !== undefined) return file.problem
  if (AGENTS.isSupport(file.name)) return 'Its name is that of a test, a helper or the settings of a tool.'
  const { problem } = await readAgent(file.name, [{ ...file, path: file.name }])
  return problem?.message ?? 'It does not define decide, and an agent cannot import other files.'
}

function describeMissing({ path }: Student, files: OwnFile[]): string {
  const found = files.slice(0, MAX_NAMED_FILES).map(({ name }) => name)
  if (files.length > MAX_NAMED_FILES) found.push('and more')
  return `${path} holds no agent. It has ${found.join(', ') || 'no files'}. Hand in a .js file that defines decide, or a .toml file.`
}
