/** Decides which students in a gradebook a submission belongs to. In doubt it matches nobody. */
import type { Submission } from '../submissions/submissions'
import type { ClassList, ListedStudent } from './platforms'

export type Author = Pick<Submission, 'student' | 'platformId' | 'layout'>

/** Platforms remove punctuation and accents from the names of files. */
const wordsOf = (text: string): string[] =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f'’]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
const lettersOf = (text: string): string => wordsOf(text).join('')
/** The same for `Ada Li` and `Li, Ada`. */
const inAnyOrder = (text: string): string => wordsOf(text).sort().join(' ')

/** Returns a function that finds the students who have a key. */
function indexBy(students: ListedStudent[], keysOf: (student: ListedStudent) => string[]) {
  const index = new Map<string, Set<ListedStudent>>()
  for (const student of students)
    for (const key of keysOf(student)) index.set(key, (index.get(key) ?? new Set()).add(student))
  index.delete('')
  return (key: string): ListedStudent[] => [...(index.get(key) ?? [])]
}

/** Returns a function that finds a submission's one student, the members of its group, or nobody. */
export function studentFinder({ platform, students }: ClassList): (author: Author) => ListedStudent[] {
  const withId = indexBy(students, ({ id }) => [id])
  const withName = indexBy(students, ({ name }) => [inAnyOrder(name)])
  const withLogin = indexBy(students, ({ details }) => details.map(detail => detail.toLowerCase()))
  const inGroup = indexBy(students, ({ details }) => details.map(lettersOf))

  /** The number in a group's folder is the group's id, which a participant may have too. So the name must agree. */
  function inMoodle({ student, platformId }: Author): ListedStudent[] {
    // The table adds the id to the name of a namesake.
    const given = lettersOf(student.replace(` (${platformId})`, ''))
    const participants = withId(platformId).filter(({ name, identifier = '' }) => {
      const isAnonymous = lettersOf(identifier) === given + platformId
      // Older versions put the name of the group in front.
      return isAnonymous || given.endsWith(lettersOf(name))
    })
    return participants.length > 0 ? participants : inGroup(given)
  }

  return author => {
    if (author.layout === platform) return platform === 'canvas' ? withId(author.platformId) : inMoodle(author)
    // Another platform's number means nothing here, but its login or e-mail address does.
    const login = /\D/.test(author.platformId) ? author.platformId : author.student
    const found = new Set([...withLogin(login.toLowerCase()), ...withName(inAnyOrder(author.student))])
    return found.size === 1 ? [...found] : []
  }
}
