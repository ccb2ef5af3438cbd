/**
 * Parses the routes below `#/lab`. They are kept out of the main router so that they load only with
 * the lab.
 */
import { labText } from '../i18n/lab/lab.ts'
import { findLesson, type LessonSlug } from '../session/progress/outline.ts'
import { findLevel, type Level } from './levels/levels.ts'

const PLAIN_PAGES = ['levels', 'lessons', 'rules', 'room', 'proposer-rule'] as const
type PlainPage = (typeof PLAIN_PAGES)[number]

export type LabPage =
  | { show: 'run' | PlainPage }
  | { show: 'level'; level: Level }
  | { show: 'lesson'; slug: LessonSlug }
  | { show: 'chain'; withBft: boolean }
  | { show: 'double-spend' | 'selfish-mining' }
  | { show: 'rule'; id: string; seed: number | null }
  /** `id` names a reference protocol, or is null for the user's own. */
  | { show: 'workbench'; id: string | null; bugId: string | null }
  | { show: 'exercise'; id: string }
  /** `packed` is the assignment's file, or null for the page that tells a teacher how to write one. */
  | { show: 'assignment'; packed: string | null }

/**
 * @param path for example `level/one-move`, `rule/leader-only`, or `rule/leader-only/19` for a specific
 *   seed. An unknown lesson shows the list of lessons, and any other unknown path the default run.
 */
export function parseLabPath(path: string): LabPage {
  const plain = PLAIN_PAGES.find(name => name === path)
  if (plain !== undefined) return { show: plain }
  if (/^longest-chain(\/both)?$/.test(path)) return { show: 'chain', withBft: path.endsWith('/both') }
  if (path === 'double-spend' || path === 'selfish-mining') return { show: path }
  const [show = '', id = '', ...more] = path.split('/')
  if (show === 'workbench') return { show, id: id || null, bugId: more.join('/') || null }
  if (show === 'exercise') return { show, id: [id, ...more].join('/') }
  if (show === 'assignment') return { show, packed: id || null }
  if (show === 'rule' && Object.hasOwn(labText.written.names, id)) {
    const [seed, ...extra] = more
    if (extra.length === 0 && (seed === undefined || /^\d{1,9}$/.test(seed)))
      return { show, id, seed: seed === undefined ? null : Number(seed) }
  }
  if (show === 'lesson') {
    const slug = more.length === 0 ? findLesson(id) : null
    return slug === null ? { show: 'lessons' } : { show, slug }
  }
  const level = more.length === 0 ? findLevel(id) : undefined
  return show === 'level' && level !== undefined ? { show, level } : { show: 'run' }
}
