/** Plays the run that a lab link encodes and describes it for the terminal. */
import { FATES, LAB_MESSAGE_KINDS, TRACE_EVENT_KINDS, digestHorizonMs } from '#shared/lab/lab'
import type { LabPiece } from '#shared/lab/lab'
import { isCutShort, parseLabLink, scriptWithCastNames } from '#shared/lab/labLink'
import type { SimPlatform } from '../engine/simulation.ts'
import { describeChainLink } from '../longestChain/describeChainLink.ts'
import { CustomRulesRunner } from './customRules.ts'
import type { RulesSandbox } from './customRules.ts'
import { LabRun, scenarioOfScript } from './labRun.ts'

/**
 * @param link A lab URL, or only its query string.
 * @param openSandbox Loads the sandbox if the run has custom rules.
 * @returns the lines to print, or a single error message if the link is invalid
 */
export async function describeLinkedRun(
  link: string,
  platform: SimPlatform,
  openSandbox: () => Promise<RulesSandbox>
): Promise<string[] | string> {
  const query = link.slice(link.indexOf('?') + 1)
  if (link.includes('/lab/longest-chain?')) return describeChainLink(query)
  const parsed = parseLabLink(query)
  if (isCutShort(query)) return 'This link has been cut short. Put the whole link in quotes.'
  if (parsed === null) return 'This is not a valid link to a lab run.'
  const scenario = scenarioOfScript(parsed.script)
  if (!scenario.ok) return `The run is invalid: ${scenario.detail}.`
  const script = scriptWithCastNames(parsed)
  const customRules = script.own === undefined ? null : CustomRulesRunner.open(await openSandbox(), script.own)
  if (customRules?.ok === false) return `The script of this run cannot be used. ${customRules.detail}`
  const run = new LabRun(scenario.value, script, platform, customRules?.value ?? null)
  const piece = run.play(digestHorizonMs(parsed.script))
  return [
    ...describeBlocks(piece, run.about.names),
    ...(piece.scriptError
      ? [
          `script error after ${piece.scriptError.at} ms: ${piece.scriptError.line === null ? '' : `line ${piece.scriptError.line}: `}${piece.scriptError.text}`
        ]
      : []),
    ...(piece.broken === null ? [] : [`invariant violated after ${piece.broken.at} ms: ${piece.broken.text}`]),
    `four words: ${piece.digest}`
  ]
}

function describeBlocks({ messages: m, marks, blocks }: LabPiece, names: readonly string[]): string[] {
  const lines: string[] = []
  const last = blocks.reduce((max, { height }) => Math.max(max, height), 0)
  for (let height = 1; height <= last; height++) {
    const proposedAt = Math.min(...blocks.filter(block => block.height === height).map(({ madeAt }) => madeAt))
    const final = marks.at.findIndex(
      (_, i) => TRACE_EVENT_KINDS[marks.mark[i]!] === 'final' && marks.height[i] === height
    )
    const messageCount = m.kind.reduce(
      (sum, kind, i) => sum + Number(m.height[i] === height && LAB_MESSAGE_KINDS[kind] !== 'proof'),
      0
    )
    const undelivered = m.fate.reduce(
      (sum, fate, i) => sum + Number(m.height[i] === height && FATES[fate] !== 'arrived'),
      0
    )
    const outcome =
      final < 0
        ? 'not final'
        : `${names[blocks[marks.block[final]!]!.proposer]}, final after ${marks.at[final]! - proposedAt} ms`
    lines.push(
      `#${height} ${(proposedAt / 1000).toFixed(3)} s: ${outcome}; ${messageCount} messages${undelivered > 0 ? `, ${undelivered} did not arrive` : ''}`
    )
  }
  return lines
}
