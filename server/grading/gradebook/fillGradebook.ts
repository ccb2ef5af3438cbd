/** Puts the sure scores into the empty cells of a copy of the teacher's gradebook, and lists every other student. */
import type { Cell } from '#shared/text/csvReader'
import type { Grade } from '../protocolGrade.ts'
import { StartError } from '../../startError.ts'
import { describeScore, isSure, listed, TO_REVIEW, writeOutput } from '../checkOutput.ts'
import type { Gradebook } from './gradebookFile.ts'
import { studentFinder } from './matching.ts'
import type { Author } from './matching.ts'
import type { ListedStudent } from './platforms.ts'

/** Canvas's marks for a student who is excused, or was not given the assignment. */
const EXEMPT = /^\s*(?:EX|Excused|N\/A)\s*$/i

type Scored = Author & Pick<Grade, 'score' | 'review'>

/**
 * A search can take an hour, so this runs before it.
 * @throws StartError if the gradebook lists none of the students
 */
export function verifyClass(gradebook: Gradebook, authors: Author[]): void {
  const find = studentFinder(gradebook)
  if (authors.some(author => find(author).length > 0)) return
  const remedy =
    gradebook.platform === 'moodle'
      ? 'Download both from the same assignment, because each has its own participant numbers.'
      : 'Download both from the same course. An export with anonymous grading cannot be matched.'
  throw new StartError(`No submission belongs to a student in ${gradebook.path}. ${remedy}`)
}

/** The default name of the file to upload. */
export const copyOf = (gradebook: string): string => `${gradebook.replace(/\.csv$/i, '')}-graded.csv`

/**
 * @param copy the file to write
 * @returns the lines of a report for the teacher
 */
export async function fillGradebook(
  gradebook: Gradebook,
  submissions: Scored[],
  maxScore: number,
  copy = copyOf(gradebook.path)
): Promise<string[]> {
  const find = studentFinder(gradebook)
  const submissionsOf = new Map(gradebook.students.map(student => [student, [] as Scored[]]))
  for (const submission of submissions)
    for (const student of find(submission)) submissionsOf.get(student)?.push(submission)

  // An assignment can be worth no points on the platform, as for extra credit.
  const maximum = parseNumber(gradebook.maximum) || maxScore
  const gradeFor = ({ score }: Scored): string =>
    formatGrade(maxScore === 0 ? 0 : (score / maxScore) * maximum, gradebook)
  const grades = new Map<Cell, string>()
  const lists: Record<'absent' | 'several' | 'exempt' | 'doubtful' | 'kept', string[]> = {
    absent: [],
    several: [],
    exempt: [],
    doubtful: [],
    kept: []
  }
  let agreeing = 0
  for (const [student, [submission, ...others]] of submissionsOf) {
    const label = labelOf(student)
    const before = student.grade.text.trim()
    if (EXEMPT.test(before)) lists.exempt.push(label)
    else if (submission === undefined) lists.absent.push(label)
    else if (others.length > 0) lists.several.push(label)
    else if (!isSure(submission)) {
      // The teacher types this number into the platform, so it is on the platform's scale.
      const scaled = { ...submission, score: parseNumber(gradeFor(submission)) }
      lists.doubtful.push(`${label}: ${before === '' ? '' : `keeps ${before}; `}${describeScore(scaled, maximum)}`)
    } else if (before === '') grades.set(student.grade, gradeFor(submission))
    else if (parseNumber(before) === parseNumber(gradeFor(submission))) agreeing++
    else lists.kept.push(`${label}: keeps ${before}; the search gives ${gradeFor(submission)}`)
  }

  await writeOutput(copy, gradebook.withGrades(grades))
  const unknown = submissions.filter(submission => find(submission).length === 0)
  const scaled = maximum === maxScore ? '' : `, scaled from ${maxScore} to ${maximum} points`
  const next = grades.size === 0 ? 'There is nothing to upload.' : `Upload ${copy}.`
  return [
    `Filled in "${gradebook.column}" for ${grades.size} of ${submissionsOf.size} students${scaled}. ${next}`,
    ...(parseNumber(gradebook.maximum) === 0
      ? ['The assignment is worth 0 points there, so the scores are not scaled.']
      : []),
    ...(agreeing === 0 ? [] : [`${agreeing} already had the grade that the search gives.`]),
    ...listed(TO_REVIEW, lists.doubtful),
    ...listed(
      'These submissions match no single student. Enter their grades yourself:',
      unknown.map(submission => `${submission.student}: ${describeScore(submission, maxScore)}`)
    ),
    ...listed('These students have no submission, so their grades are unchanged:', lists.absent),
    ...listed('These students have several submissions. Enter their grades yourself:', lists.several),
    ...listed('These students are excused, or were not given the assignment:', lists.exempt),
    ...listed(
      `These students already have another grade. To replace one, empty its cell in ${gradebook.path} and grade again:`,
      lists.kept
    )
  ]
}

/** A maximum without decimals does not show the decimal mark, so a whole grade gets none either. */
function formatGrade(grade: number, { maximum, separator }: Gradebook): string {
  const mark = /([.,])\d+$/.exec(maximum)?.[1] ?? (separator === ';' ? ',' : undefined)
  return mark === undefined ? String(Number(grade.toFixed(2))) : grade.toFixed(2).replace('.', mark)
}

const labelOf = ({ name, id, identifier = id }: ListedStudent): string => `${name} (${identifier})`

/** As in Canvas's import, the last point or comma is the decimal mark, and any others group digits. */
const parseNumber = (text: string): number => Number(text.replace(/\s|[.,](?=.*[.,])/g, '').replace(',', '.'))
