/** Plays the run that a lab link encodes and describes it for the terminal. */
import { FATES, LAB_KINDS, MARKS, wordsUntil } from '../../bridge/lab'
import type { LabPiece } from '../../bridge/lab'
import { linkOf, played } from '../../bridge/labLink'
import type { SimPlatform } from '../simulation'
import { OwnRules } from './ownRules'
import type { OwnSandbox } from './ownRules'
import { LabRun, scenarioOf } from './room'

/**
 * @param link A lab URL, or only its query string.
 * @param openSandbox Loads the sandbox if the run has custom rules.
 * @returns the lines to print, or a single error message if the link is invalid
 */
export async function linesOfLink(link: string, platform: SimPlatform, openSandbox: () => Promise<OwnSandbox>): Promise<string[] | string> {
  const parsed = linkOf(link.slice(link.indexOf('?') + 1))
  if (parsed === null) return 'This is not a valid link to a lab run.'
  const scenario = scenarioOf(parsed.script)
  if (!scenario.ok) return `The run is invalid: ${scenario.detail}.`
  const script = played(parsed)
  const own = script.own === undefined ? null : OwnRules.open(await openSandbox(), script.own)
  if (own?.ok === false) return `The script of this run cannot be used. ${own.detail}`
  const run = new LabRun(scenario.value, script, platform, own?.value ?? null)
  const piece = run.play(wordsUntil(parsed.script))
  return [
    ...linesOfBlocks(piece, run.about.names),
    ...(piece.trouble
      ? [`script error after ${piece.trouble.at} ms: ${piece.trouble.line === null ? '' : `line ${piece.trouble.line}: `}${piece.trouble.text}`]
      : []),
    ...(piece.broken === null ? [] : [`invariant violated after ${piece.broken.at} ms: ${piece.broken.text}`]),
    `four words: ${piece.digest}`
  ]
}

function linesOfBlocks({ messages: m, marks, blocks }: LabPiece, names: readonly string[]): string[] {
  const lines: string[] = []
  const last = blocks.reduce((most, { height }) => Math.max(most, height), 0)
  for (let height = 1; height <= last; height++) {
    const struckAt = Math.min(...blocks.filter(block => block.height === height).map(({ madeAt }) => madeAt))
    const final = marks.at.findIndex((_, i) => MARKS[marks.mark[i]!] === 'final' && marks.height[i] === height)
    const about = m.kind.reduce((sum, kind, i) => sum + Number(m.height[i] === height && LAB_KINDS[kind] !== 'proof'), 0)
    const missed = m.fate.reduce((sum, fate, i) => sum + Number(m.height[i] === height && FATES[fate] !== 'arrived'), 0)
    const became = final < 0 ? 'not final' : `${names[blocks[marks.block[final]!]!.maker]}, final after ${marks.at[final]! - struckAt} ms`
    lines.push(`#${height} ${(struckAt / 1000).toFixed(3)} s: ${became}; ${about} messages${missed > 0 ? `, ${missed} did not arrive` : ''}`)
  }
  return lines
}
