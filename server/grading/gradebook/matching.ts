/** Decides which students in a gradebook a submission belongs to. In doubt it matches nobody. */
import type { Submission } from '../protocolFiles/submissions.ts'
import type { ClassList, ListedStudent } from './platforms.ts'

export type Author = Pick<Submission, 'student' | 'platformId' | 'layout'>

/** Platforms remove punctuation and accents from the names of files. */
const wordsOf = (text: string): string[] =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f'’]/g, '')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
const lettersOf = (text: string): string => wordsOf(text).join('')
/** Moodle replaces underscores, and removes the signs that a file system might not take. */
const asFolderName = (text: string): string =>
  text
    .normalize()
    .replaceAll('_', ' ')
    .replaceAll(/[&<>"`|':\\/]/g, '')
    .trim()
/** The same for `Ada Li` and `Li, Ada`. */
const inAnyOrder = (text: string): string => wordsOf(text).sort().join(' ')

/** Returns a function that finds the students who have a key. */
function indexBy(students: ListedStudent[], keysOf: (student: ListedStudent) => string[]) {
  const index = new Map<string, Set<ListedStudent>>()
  for (const student of students) for (const key of keysOf(student)) index.getOrInsert(key, new Set()).add(student)
  index.delete('')
  return (key: string): ListedStudent[] => [...(index.get(key) ?? [])]
}

/** Returns a function that finds a submission's one student, the members of its group, or nobody. */
export function studentFinder({ platform, students }: ClassList): (author: Author) => ListedStudent[] {
  const withId = indexBy(students, ({ id }) => [id])
  const withName = indexBy(students, ({ name }) => [inAnyOrder(name)])
  const withLogin = indexBy(students, ({ logins }) => logins.map(login => login.toLowerCase()))
  const inGroupExactly = indexBy(students, ({ group = '' }) => [asFolderName(group)])
  const inGroupRoughly = indexBy(students, ({ group = '' }) => [wordsOf(group).join(' ')])

  /** A name that fits two groups matches neither. */
  function inGroup(name: string): ListedStudent[] {
    const exact = inGroupExactly(asFolderName(name))
    const members = exact.length > 0 ? exact : inGroupRoughly(wordsOf(name).join(' '))
    return new Set(members.map(({ group }) => group)).size === 1 ? members : []
  }

  /** The number in a group's folder is the group's id, which a participant may have too. So the name must agree. */
  function inMoodle({ student, platformId }: Author): ListedStudent[] {
    // The table adds the id to the name of a namesake.
    const folderName = student.replace(` (${platformId})`, '')
    const given = lettersOf(folderName)
    const participants = withId(platformId).filter(({ name, identifier = '' }) => {
      const isAnonymous = lettersOf(identifier) === given + platformId
      // Older versions of Moodle put the name of the group in front.
      return isAnonymous || (lettersOf(name) !== '' && given.endsWith(lettersOf(name)))
    })
    return participants.length > 0 ? participants : inGroup(folderName)
  }

  return author => {
    if (author.layout === platform) return platform === 'canvas' ? withId(author.platformId) : inMoodle(author)
    // Another platform's number means nothing here, but its login or e-mail address does.
    const login = /\D/.test(author.platformId) ? author.platformId : author.student
    const found = new Set([...withLogin(login.toLowerCase()), ...withName(inAnyOrder(author.student))])
    return found.size === 1 ? [...found] : []
  }
}
