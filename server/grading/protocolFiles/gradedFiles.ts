/** Chooses which of one student's files to grade: first the latest attempt, and then the protocol within it. */
import { sharedFolder } from '#shared/contest/contestEntrants'
import { attemptToGrade, mayHoldCode } from '../../submissions/attempts.ts'
import type { Attempt, OwnFile } from '../../submissions/attempts.ts'
import { likeliest } from '../../submissions/likeliest.ts'
import { RANK, readCandidates, USUAL_NAME } from './candidates.ts'
import type { Candidate } from './candidates.ts'
import { matcherOf } from './filePattern.ts'
import { beginsProtocol, PROTOCOLS } from './protocols.ts'
import type { Student } from '../../submissions/studentOfEntry.ts'
import { CODE, isHelper, isSupport, PROJECT_FOLDER } from '../../submissions/submittedFiles.ts'

/** A message about a missing protocol names this many of the files that are there. */
const MAX_NAMED_FILES = 3

const VERSION_FOLDER =
  /^(?:v|version|attempt|lab|part|task|draft|old|new|final|backup|starter|solution)[ _-]?\d*(?:\.zip)?$/i

type Row = Pick<Candidate, 'path' | 'file'>

interface Options {
  /** Names the one file to grade. */
  pattern: string | undefined
  /** Whether the folder may hold several students, so that each protocol in it needs a row. */
  mayBeSection: boolean
}

interface ChosenFiles {
  /** At least one. If there is no protocol, its `file` says why. */
  rows: Row[]
  /** The paths of the other code files, and of archives that were not opened. */
  passedOver: string[]
  /** Sentences that tell the teacher why the student may have meant another file. */
  notes: string[]
}

export async function chooseFiles(student: Student, options: Options): Promise<ChosenFiles> {
  const attempt = await attemptToGrade(student, PROTOCOLS)
  const { chosen, doubt, overLimit, candidates = [] } = await chooseInAttempt(attempt, options)
  const rows = typeof chosen === 'string' ? [{ path: student.path, file: chosen }] : chosen
  const graded = new Set(rows.map(({ path }) => path))
  const allCode = [...attempt.files.filter(file => mayHoldCode(file, PROTOCOLS)), ...attempt.otherCode]
  const passedOver = allCode.filter(({ path }) => !graded.has(path))

  const notes: string[] = []
  if (!attempt.isLatest) notes.push('The latest attempt has no protocol, so an earlier one was checked.')
  if (doubt !== undefined) notes.push(doubt)
  if (options.mayBeSection && rows.length > 1)
    notes.push(
      `${rows.length} files get a row. If it holds several students, give --layout sections, or name the platform.`
    )
  for (const problem of new Set([overLimit, ...passedOver.map(file => file.problem)])) {
    const isInTable = problem === rows[0]?.file
    if (problem && !isInTable) notes.push(`Some files were not read. ${problem}`)
  }
  for (const candidate of candidates) {
    const { path, name, file, problem } = candidate
    const mayBeProtocol = mayHoldCode(candidate, PROTOCOLS) && !isSupport(name) && !graded.has(path)
    if (mayBeProtocol && typeof file === 'string' && problem === undefined) notes.push(`${name} was not read. ${file}`)
  }
  return { rows, passedOver: passedOver.map(({ path }) => path), notes }
}

interface Choice {
  /** The files to grade, or a sentence that says why there is none. */
  chosen: Row[] | string
  /** Says why the choice may be wrong. */
  doubt?: string | undefined
  overLimit?: string | null
  /** The files among which it was made. */
  candidates?: Candidate[]
}

async function chooseInAttempt(attempt: Attempt, { pattern, mayBeSection }: Options): Promise<Choice> {
  const { files, otherCode, isOrderKnown } = attempt
  if (!isOrderKnown) return { chosen: 'The dates of the attempts cannot be read. Remove all but the latest.' }

  const matches = pattern === undefined ? null : matcherOf(pattern)
  const lacksMatch = matches !== null && !files.some(({ name }) => matches(name))
  // A student who hands in `fixed.js` after `protocol.js` means the new file.
  const isRenamed = lacksMatch && otherCode.length > 0
  const { ranked, overLimit } = await readCandidates(files, isRenamed ? null : matches)
  const [best] = ranked
  if (best === undefined) return { chosen: describeMissing(files, pattern) }
  // The protocol may be among the files that were not read.
  if (overLimit !== null && best.rank > RANK.typeScript) return { chosen: overLimit }
  const read = { overLimit, candidates: ranked }
  if (matches === null) return { ...read, chosen: everyProtocol(ranked, best, mayBeSection) }

  const chosen = (mayBeSection ? bySubfolder(ranked) : [ranked]).map(likeliest)
  const grading = `Grading ${chosen[0]?.path}.`
  if (isRenamed) return { ...read, chosen, doubt: `No file of the latest attempt matches ${pattern}. ${grading}` }
  const equals = ranked.filter(({ rank }) => rank === best.rank).length
  const doubt = equals > chosen.length ? `${equals} files match ${pattern}. ${grading}` : undefined
  return { ...read, chosen, doubt }
}

const folderOf = ({ path }: Row): string => sharedFolder([path])

function everyProtocol(ranked: Candidate[], best: Candidate, mayBeSection: boolean): Candidate[] {
  const foldersWithProtocol = new Set(ranked.filter(({ name }) => USUAL_NAME.test(name)).map(folderOf))
  return ranked.filter(candidate => {
    if (candidate === best || candidate.isNamed) return true
    if (candidate.rank === best.rank) return CODE.test(candidate.name)
    // In a section, an unfinished protocol is probably another student's, unless it lies beside a `protocol.js`.
    const isUnfinished = candidate.rank === RANK.code && beginsProtocol(candidate.file)
    return mayBeSection && isUnfinished && !foldersWithProtocol.has(folderOf(candidate))
  })
}

/** Separates files whose subfolders may be named after students. */
function bySubfolder(ranked: Candidate[]): Candidate[][] {
  const sharedLength = sharedFolder(ranked.map(({ path }) => path)).length
  const ownerOf = ({ path, name }: Candidate): string | null => {
    const [folder = '', ...below] = path.slice(sharedLength).split('/')
    if (below.length === 0 || isHelper(name)) return null
    return PROJECT_FOLDER.test(folder) || VERSION_FOLDER.test(folder) ? null : folder
  }
  const owners = [...new Set(ranked.map(ownerOf))]
  if (owners.filter(owner => owner !== null).length < 2) return [ranked]
  return owners.map(owner => ranked.filter(candidate => ownerOf(candidate) === owner))
}

function describeMissing(files: OwnFile[], pattern?: string): string {
  const wanted = pattern === undefined ? '.js file' : `file that matches ${pattern}`
  const found = files.slice(0, MAX_NAMED_FILES).map(({ name }) => name)
  if (files.length > MAX_NAMED_FILES) found.push('and more')
  return `The submission has no ${wanted}. It has ${found.join(', ') || 'no files'}.`
}
