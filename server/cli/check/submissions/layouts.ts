/** The ways in which a class's submissions can be arranged, and how learning platforms name them. */
import { isCodeOrZip, isSupport } from './submittedFiles'

/**
 * How each platform names a file or folder in its export. Every pattern stops at its first match, because the student
 * chooses the rest of the name, which is `file`. Blackboard's `key` includes the title of the assignment.
 */
const PLATFORMS = {
  moodle: [/^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+_?(?<file>.*)$/s],
  blackboard: [/^(?<key>(?:[^_]*_)?(?<id>.+?))_attempt_(?<date>\d{4}(?:-\d\d){5})(?:\.txt|_(?<file>.*))$/s],
  brightspace: [/^(?<id>\d+)-\d+ - (?<name>.+?) ?- (?<date>[^-]{0,24}?\b20\d\d,? [^-]{3,14}?)(?: - (?<file>.*))?$/s],
  gradescope: [/^(?<name>submission_\d+)$/],
  canvas: [
    /^(?:LATE_)?(?<name>anon_(?<id>[a-zA-Z\d]{5}))_(?:\d+_|(?=(?:text|link)\.html$))(?<file>.*)$/s,
    // A group's name may end in a number, as in `team_1`.
    /^(?<name>.+?(?:_\d\d?(?=(?:_late)?_\d{3,}_\d{3,}_))?)(?:_late)?_(?<id>\d+)_(?:\d{3,}_|(?=(?:text|link)\.html$))(?<file>.*)$/is
  ]
}
export type Platform = keyof typeof PLATFORMS
const PLATFORM_NAMES = Object.keys(PLATFORMS) as Platform[]
export const LAYOUT_NAMES = [...PLATFORM_NAMES, 'students', 'sections', 'repositories', 'single'] as const
export type Layout = (typeof LAYOUT_NAMES)[number]

export const isPlatform = (layout?: Layout): layout is Platform => layout !== undefined && layout in PLATFORMS

/** Marks an attempt whose date is in an unknown language. */
export const UNDATED = '?'
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']

interface Named {
  name: string
  isFolder: boolean
}
interface PlatformName {
  /** The same for all of a student's files, and different for namesakes. */
  key: string
  name: string
  id: string
  /** Sorts by time, or starts with `UNDATED`. It is empty if the platform exports only one attempt. */
  attempt: string
  /** The student's own name for the file. */
  file: string | undefined
}

export function readName(platform: Platform, entry: string): PlatformName | undefined {
  const groups = PLATFORMS[platform].map(pattern => pattern.exec(entry)?.groups).find(Boolean)
  if (groups === undefined) return undefined
  const { id = '', name = id, key = id || name, date = '', file } = groups
  return { key, name, id, attempt: platform === 'brightspace' ? sortableDate(date) : date, file }
}

/** Reads Brightspace's `Nov 2, 2026 911 PM` or `2 November 2026 2111`. */
function sortableDate(date: string): string {
  const [, day, year, hour, minute, half] =
    /(\d\d?)\D+(\d{4}),? (\d\d?)\D?(\d\d)(?:\s?([ap])\.?m\.?)?$/i.exec(date) ?? []
  const month = MONTHS.findIndex(name => new RegExp(`\\b${name}`, 'i').test(date))
  if (year === undefined || month < 0) return UNDATED + date
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0)
  return new Date(Date.UTC(Number(year), month, Number(day), hours, Number(minute))).toISOString()
}

/**
 * The real platform explains every name in its export, so a student who imitates another platform cannot outvote it.
 * If two explain equally many, the real one is that whose part of each name comes first.
 * @param entries the names in one folder
 */
export function recognisePlatform(entries: Named[]): Platform | undefined {
  let best: { platform: Platform; count: number; students: number; ownLengths: number[] } | undefined
  for (const platform of PLATFORM_NAMES) {
    const read = entries.map(({ name }) => readName(platform, name))
    const known = read.filter(each => each !== undefined)
    const students = new Set(known.map(({ key }) => key)).size
    if (platform === 'canvas' && onlyResemblesCanvas(entries)) continue
    const ownLengths = read.map(each => each?.file?.length ?? 0)
    const comesFirst = known.length === best?.count && best.ownLengths.every((length, i) => ownLengths[i]! >= length)
    if (known.length > (best?.count ?? 0) || comesFirst) best = { platform, count: known.length, students, ownLengths }
  }
  if (best === undefined) return undefined
  // The teacher may have added a few submissions.
  const { platform, students } = best
  const added = entries.filter(({ name, isFolder }) => (isFolder || isCodeOrZip(name)) && !readName(platform, name))
  return students >= added.length ? platform : undefined
}

/** To Canvas's pattern, `cs_425_1001_ada.js` and `cs_425_1002_ben.js` are the files of one student called cs. */
function onlyResemblesCanvas(entries: Named[]): boolean {
  const known = entries.flatMap(({ name }) => readName('canvas', name) ?? [])
  const countOf = (part: (each: PlatformName) => string): number => new Set(known.map(part)).size
  const ids = countOf(({ id }) => id)
  if (countOf(({ id, name }) => `${id}/${name}`) > ids) return true
  const protocols = known.filter(({ file = '' }) => isCodeOrZip(file) && !isSupport(file))
  return (
    countOf(({ name }) => name.toLowerCase()) === 1 && (protocols.length > ids || entries.some(each => each.isFolder))
  )
}
