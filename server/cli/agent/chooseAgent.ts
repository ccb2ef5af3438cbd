/** Chooses one agent among a student's files: a script, a configuration, or one of each. */
import { parse } from 'acorn'
import { isTypeScript, withoutAgentExtension } from '#shared/contest/contestEntrants'
import type { OwnFile } from '../../submissions/attempts.ts'
import { likeliest } from '../../submissions/likeliest.ts'
import { isHelper, isSupport } from '../../submissions/submittedFiles.ts'
import { AGENTS, hasUsualName, isConfiguration } from './agentFiles.ts'
import { isShipped } from './shippedAgents.ts'

/** The kinds of script, from the likeliest agent to the least likely. */
const RANK = {
  usualName: 0,
  otherName: 1,
  mistyped: 2,
  setAside: 3,
  needsBuild: 4,
  configured: 5,
  copied: 6,
  inTests: 7,
  broken: 8
}

/** A word in a path that marks a backup or something to read, as in `agent_old.js` or `examples/`. */
const SET_ASIDE = /(?<![a-z])(?:old|copy|backups?|bak|orig|previous|drafts?|examples?)(?![a-z])/i
/** A declaration of `decide`, an assignment to it, or an export under that name. */
const DEFINES_DECIDE = /\b(?:function[\s*]+|(?:const|let|var|as)\s+)decide\b|\bdecide\s*=(?!=)/
const IMPORTS_A_FILE = /^[ \t]*import[\s{*"']|\brequire\(["']\./m

/** Judges the text, so that no script runs before the match. A false positive gets a row with the sandbox's message. */
export const definesDecide = (source = ''): boolean => DEFINES_DECIDE.test(source)

/** A script may be a module or a plain script, whose rules are looser. */
export const hasSyntaxError = (source: string): boolean =>
  (['module', 'script'] as const).every(sourceType => {
    try {
      parse(source, { ecmaVersion: 'latest', sourceType })
      return false
    } catch {
      return true
    }
  })

/**
 * A file that the command line names replaces the guess, so several are returned only if it names several.
 * @param sources the text of each script that has been read
 * @param needsRow whether a file that cannot play is better than none
 */
export function chooseAgent(code: OwnFile[], sources: ReadonlyMap<OwnFile, string>, needsRow: boolean): OwnFile[] {
  const configurations = code.filter(
    ({ name, isNamed }) => isConfiguration(name) && (isNamed || !AGENTS.isSupport(name))
  )
  const others = code.filter(({ name }) => !isConfiguration(name))
  const configured = new Set(configurations.map(stemOf))

  function rankOf(file: OwnFile): number | null {
    const { name } = file
    const source = sources.get(file) ?? ''
    // A broken script gets the row, so that a configuration does not play without it.
    const mayFail = needsRow && !isSupport(name)
    if (!definesDecide(source)) return configured.has(stemOf(file)) ? RANK.configured : mayFail ? RANK.broken : null
    if (isTypeScript(name)) return mayFail || configured.has(stemOf(file)) ? RANK.needsBuild : null
    if (isHelper(name) && !configured.has(stemOf(file))) return configurations.length === 0 ? RANK.inTests : null
    if (isShipped(source)) return RANK.copied
    if (IMPORTS_A_FILE.test(source)) return RANK.needsBuild
    return Math.max(rankOfName(file), hasSyntaxError(source) ? RANK.mistyped : RANK.usualName)
  }

  const scripts = namedOrLikeliest(others, rankOf)
  const chosenStems = new Set(scripts.map(stemOf))
  const paired = configurations.filter(file => chosenStems.has(stemOf(file)))
  const takenStems = new Set(others.map(stemOf))
  const unpaired = configurations.filter(file => file.isNamed || !takenStems.has(stemOf(file)))
  const settings = paired.length > 0 ? paired : namedOrLikeliest(unpaired, rankOfName)
  return [...new Set([...scripts, ...settings, ...configurations.filter(({ isNamed }) => isNamed)])]
}

const stemOf = ({ path }: OwnFile): string => withoutAgentExtension(path)

function rankOfName({ name }: OwnFile): number {
  if (SET_ASIDE.test(name)) return RANK.setAside
  return hasUsualName(name) ? RANK.usualName : RANK.otherName
}

/** @param rankOf returns null for a file that cannot be the agent */
function namedOrLikeliest(files: OwnFile[], rankOf: (file: OwnFile) => number | null): OwnFile[] {
  const named = files.filter(({ isNamed }) => isNamed)
  if (named.length > 0) return named
  const candidates = files.flatMap(file => {
    const rank = rankOf(file)
    return rank === null ? [] : [{ ...file, rank, file }]
  })
  return candidates.length === 0 ? [] : [likeliest(candidates).file]
}
