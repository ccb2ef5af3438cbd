/** Puts the scores into a copy of the teacher's gradebook, and says whose grade is missing. */
import type { Cell } from '#bridge/text/csvReader'
import { StartError } from '../../startError'
import { writeOutput } from '../checkOutput'
import type { Gradebook } from './gradebookFile'
import { studentFinder } from './matching'
import type { Author } from './matching'
import type { ListedStudent } from './platforms'

/** Canvas's marks for a student who is excused, or was not given the assignment. */
const EXEMPT = /^\s*(?:EX|Excused|N\/A)\s*$/i

type Scored = Author & { score: number }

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

/**
 * @param copy the file to write
 * @returns the lines of a report for the teacher
 */
export async function fillGradebook(
  gradebook: Gradebook,
  submissions: Scored[],
  maxScore: number,
  copy = `${gradebook.path.replace(/\.csv$/i, '')}-graded.csv`
): Promise<string[]> {
  const find = studentFinder(gradebook)
  const scoresOf = new Map(gradebook.students.map(student => [student, [] as number[]]))
  for (const submission of submissions)
    for (const student of find(submission)) scoresOf.get(student)?.push(submission.score)

  // An assignment can be worth no points on the platform, as for extra credit.
  const maximum = parseNumber(gradebook.maximum) || maxScore
  const grades = new Map<Cell, string>()
  const lists: Record<'absent' | 'several' | 'exempt' | 'replaced', string[]> = {
    absent: [],
    several: [],
    exempt: [],
    replaced: []
  }
  for (const [student, [score, ...otherScores]] of scoresOf) {
    const before = student.grade.text.trim()
    if (EXEMPT.test(before)) lists.exempt.push(labelOf(student))
    else if (score === undefined) lists.absent.push(labelOf(student))
    else if (otherScores.length > 0) lists.several.push(labelOf(student))
    else {
      const share = maxScore === 0 ? 0 : score / maxScore
      const grade = formatGrade(share * maximum, gradebook)
      grades.set(student.grade, grade)
      const isReplaced = before !== '' && parseNumber(before) !== parseNumber(grade)
      if (isReplaced) lists.replaced.push(`${labelOf(student)}: ${before} became ${grade}`)
    }
  }

  await writeOutput(copy, gradebook.withGrades(grades))
  const unknown = submissions.filter(submission => find(submission).length === 0)
  const scaled = maximum === maxScore ? '' : `, scaled from ${maxScore} to ${maximum} points`
  return [
    `Filled in "${gradebook.column}" for ${grades.size} of ${scoresOf.size} students${scaled}. Upload ${copy}.`,
    ...(parseNumber(gradebook.maximum) === 0
      ? ['The assignment is worth 0 points there, so the scores are not scaled.']
      : []),
    ...listed(
      'These submissions match no single student. Enter their grades yourself:',
      unknown.map(({ student, score }) => `${student}: ${score} of ${maxScore}`)
    ),
    ...listed('These students have no submission, so their grades are unchanged:', lists.absent),
    ...listed('These students have several submissions. Enter their grades yourself:', lists.several),
    ...listed('These students are excused, or were not given the assignment:', lists.exempt),
    ...listed('These students already had another grade:', lists.replaced)
  ]
}

/** A maximum without decimals does not show the decimal mark, so a whole grade gets none either. */
function formatGrade(grade: number, { maximum, separator }: Gradebook): string {
  const mark = /([.,])\d+$/.exec(maximum)?.[1] ?? (separator === ';' ? ',' : undefined)
  return mark === undefined ? String(Number(grade.toFixed(2))) : grade.toFixed(2).replace('.', mark)
}

const labelOf = ({ name, id, identifier = id }: ListedStudent): string => `${name} (${identifier})`

const listed = (heading: string, items: string[]): string[] =>
  items.length === 0 ? [] : [heading, ...items.map(item => `  ${item}`)]

/** As in Canvas's import, the last point or comma is the decimal mark, and any others group digits. */
const parseNumber = (text: string): number => Number(text.replace(/\s|[.,](?=.*[.,])/g, '').replace(',', '.'))
