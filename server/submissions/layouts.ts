/** The ways in which a class's submissions can be arranged, and how learning platforms name them. */
import { isCodeOrZip, isSupport } from './submittedFiles.ts'

/**
 * How each platform names a file or folder in its export. Every pattern stops at its first match, because the student
 * chooses the rest of the name, which is `file`. Blackboard's `key` includes the title of the assignment.
 */
const PLATFORMS = {
  // Ada Li_12_assignsubmission_file. The id is a participant's number in this assignment, or a group's id.
  moodle: [/^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+_?(?<file>.*)$/s],
  // Lab 1_ali_attempt_2026-03-02-21-11-00_protocol.js, or a receipt that ends in the date and .txt
  blackboard: [/^(?<key>(?:[^_]*_)?(?<id>.+?))_attempt_(?<date>\d{4}(?:-\d\d){5})(?:\.txt|_(?<file>.*))$/s],
  // 12-500 - Ada Li - Mar 2, 2026 911 PM
  brightspace: [/^(?<id>\d+)-\d+ - (?<name>.+?) ?- (?<date>[^-]{0,24}?\b20\d\d,? [^-]{3,14}?)(?: - (?<file>.*))?$/s],
  gradescope: [/^(?<name>submission_\d+)$/],
  canvas: [
    // anon_Qx7bT_9001_protocol.js, with anonymous grading
    /^(?:LATE_)?(?<name>anon_(?<id>[a-zA-Z\d]{5}))_(?:\d+_|(?=(?:text|link)\.html$))(?<file>.*)$/s,
    // liada_LATE_12_9001_protocol.js. A group's name may end in a number, as in `team_1`.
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

/** How well a platform explains the names in a folder. */
interface Fit {
  platform: Platform
  /** The number of names that it explains, and of the students in them. */
  names: number
  students: number
  /** For each name, the length of the end that the student would have chosen. */
  chosenLengths: number[]
}

function fitOf(platform: Platform, entries: Named[]): Fit {
  const readings = entries.map(({ name }) => readName(platform, name))
  const explained = readings.filter(reading => reading !== undefined)
  return {
    platform,
    names: explained.length,
    students: new Set(explained.map(({ key }) => key)).size,
    chosenLengths: readings.map(reading => reading?.file?.length ?? 0)
  }
}

/**
 * The real platform explains every name in its export, so a student who imitates another platform cannot outvote it.
 * If every student does so, the real platform's part still comes first, and leaves more of each name to the student.
 */
function isBetter(fit: Fit, other: Fit): boolean {
  if (fit.names !== other.names) return fit.names > other.names
  return fit.chosenLengths.every((length, i) => length >= (other.chosenLengths[i] ?? 0))
}

/** @param entries the names in one folder */
export function recognisePlatform(entries: Named[]): Platform | undefined {
  const possible = PLATFORM_NAMES.filter(platform => platform !== 'canvas' || !onlyResemblesCanvas(entries))
  const fits = possible.map(platform => fitOf(platform, entries))
  const best = fits.reduce((best, fit) => (isBetter(fit, best) ? fit : best))
  if (best.names === 0) return undefined
  // The teacher may have added a few submissions to the export, but not most of them.
  const submissions = entries.filter(({ name, isFolder }) => isFolder || isCodeOrZip(name))
  const added = submissions.filter(({ name }) => readName(best.platform, name) === undefined)
  return best.students >= added.length ? best.platform : undefined
}

/** To Canvas's pattern, `cs_425_1001_ada.js` and `cs_425_1002_ben.js` are the files of one student called cs. */
function onlyResemblesCanvas(entries: Named[]): boolean {
  const readings = entries.flatMap(({ name }) => readName('canvas', name) ?? [])
  const countDistinct = (part: (reading: PlatformName) => string): number => new Set(readings.map(part)).size
  const ids = countDistinct(({ id }) => id)
  const hasIdWithTwoNames = countDistinct(({ id, name }) => `${id}/${name}`) > ids
  if (hasIdWithTwoNames) return true

  const hasOneName = countDistinct(({ name }) => name.toLowerCase()) === 1
  if (!hasOneName) return false
  // An export of one student would have one protocol, and Canvas exports no folders.
  const protocols = readings.filter(({ file = '' }) => isCodeOrZip(file) && !isSupport(file))
  return protocols.length > ids || entries.some(({ isFolder }) => isFolder)
}
