/** Works out who plays in `quorumble try`, and on which seeds. */
import { randomInt } from 'node:crypto'
import { MAX_ENTRANTS, replayCommand, shellArgument } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults, MatchSettings } from '#shared/match/match'
import { MAX_MATCH_FILE_BYTES, parseMatchFile } from '#shared/match/matchFile'
import { practiceField } from '#shared/match/practiceField'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { MIN_SECRET_SEED } from '../../grading/gradingSeed.ts'
import { StartError } from '../../startError.ts'
import { readTextFile } from '../options/textFile.ts'
import { readHandIns } from './handIns.ts'
import type { HandIns } from './handIns.ts'
import { houseEntrants, houseField, presetField } from './shippedAgents.ts'
import { MAX_FIRST_SEED } from './tryOptions.ts'
import type { TryOptions } from './tryOptions.ts'
import { layoutFlags } from './tryOutput.ts'

export interface MatchField {
  readonly entrants: readonly Entrant[]
  /** Those among the entrants that the user is trying out, as opposed to the rivals that they are given. */
  readonly own: readonly Entrant[]
  readonly passedOver: HandIns['passedOver']
  readonly settings: MatchSettings
  /** Sentences about how the field and the seeds were chosen. */
  readonly notes: readonly string[]
  /** The command that plays the same match again. */
  readonly replay: string
  /** What a saved match recorded, if it is played as it was saved. */
  readonly saved?: MatchResults
  /** What a saved match recorded, if new versions have taken the places of its entries. */
  readonly replaced?: MatchResults
}

const isSavedMatch = (path: string): boolean => /\.json$/i.test(path)

/** @throws StartError if the paths lead to no match */
export async function readField(options: TryOptions): Promise<MatchField> {
  const [saved, another] = options.paths.filter(isSavedMatch)
  if (another !== undefined)
    throw new StartError(`${saved} and ${another} are not agents. Name one saved match at most.`)
  return saved === undefined ? readNewField(options) : readSavedField(saved, options)
}

async function readNewField(options: TryOptions): Promise<MatchField> {
  const { paths, house, field: size } = options
  const { entrants, passedOver, isClass } = await readHandIns(paths, options.layout)
  const own = paths.length === 0 ? presetField() : entrants
  const hasSeveral = entrants.filter(({ problem }) => problem === undefined).length > 1
  const playsItself = isClass && hasSeveral

  // An author who knew the seeds could learn the crowds' paths by heart. Seats follow from the seeds too.
  const isSeedGiven = options.settings.firstSeed !== undefined
  const firstSeed = playsItself ? randomInt(MIN_SECRET_SEED, MAX_FIRST_SEED + 1) : DEFAULT_MATCH.firstSeed
  const settings = { ...DEFAULT_MATCH, firstSeed, ...options.settings }
  const seedNote = playsItself
    ? `The seeds were drawn at random. To repeat them, give --seed-start ${firstSeed}.`
    : 'These are the practice seeds, which every author knows. For a competition, name a folder.'

  const rivals = rivalsOf(own, options, playsItself)
  const flags = [
    ...(house === undefined ? [] : [house ? '--house' : '--no-house']),
    ...(size === undefined ? [] : [`--field ${size}`]),
    ...(settings.level === undefined ? [] : [`--level ${settings.level}`]),
    ...layoutFlags(options)
  ]
  return {
    entrants: [...own, ...rivals],
    own,
    passedOver,
    settings,
    notes: hasSeveral && !isSeedGiven ? [seedNote] : [],
    replay: replayCommand(paths, settings, flags)
  }
}

function rivalsOf(own: readonly Entrant[], { house, field, settings }: TryOptions, playsItself: boolean): Entrant[] {
  if (field === undefined) return (house ?? !playsItself) ? houseField(settings.level) : []
  if (field < own.length)
    throw new StartError(`--field is ${field}, but there are ${own.length} agents already. Give a larger field.`)
  return practiceField(houseEntrants(settings.level), field - own.length)
}

/** Other agents on the command line join the saved match, or take the places of their namesakes in it. */
async function readSavedField(path: string, options: TryOptions): Promise<MatchField> {
  const saved = await readSavedMatch(path, options)
  const agentPaths = options.paths.filter(each => each !== path)
  const { entrants: guests, passedOver } = await readHandIns(agentPaths, options.layout)
  const recorded = [...saved.entrants, ...saved.refused]
  const successorOf = ({ kind, name }: Entrant): Entrant | undefined =>
    kind === 'house' || kind === 'idle' ? undefined : guests.find(guest => guest.name === name)
  const kept = recorded.map(entrant => successorOf(entrant) ?? entrant)
  const entrants = [...new Set([...kept, ...guests])]
  const count = entrants.filter(({ problem }) => problem === undefined).length
  if (count > MAX_ENTRANTS + houseField(saved.settings.level).length)
    throw new StartError(`With ${path}, these are ${count} agents, and the limit is ${MAX_ENTRANTS}.`)

  const noteOn = (guest: Entrant): string =>
    kept.includes(guest)
      ? `${guest.name} took the place of the entry with that name in ${path}.`
      : `${guest.name} joined the entries of ${path}. To take the place of one, give your file its name.`
  const settings = { ...saved.settings, ...options.settings }
  const isComparable = settings.blocks === saved.settings.blocks && entrants.length === recorded.length
  return {
    entrants,
    own: guests.length > 0 ? guests : entrants.filter(({ kind }) => kind !== 'house' && kind !== 'idle'),
    passedOver,
    settings,
    notes: guests.map(noteOn),
    replay: replayCommand(options.paths, settings, layoutFlags(options)),
    ...(isComparable && (guests.length > 0 ? { replaced: saved } : { saved }))
  }
}

async function readSavedMatch(path: string, { field, settings }: TryOptions): Promise<MatchResults> {
  if (field !== undefined) throw new StartError(`${path} brings its own field. Leave out --field.`)
  const limit = { mebibytes: MAX_MATCH_FILE_BYTES / 2 ** 20, of: 'a saved match' }
  const parsed = parseMatchFile(await readTextFile(path, limit))
  if (!parsed.ok) throw new StartError(`${path}: ${parsed.detail}`)
  const saved = parsed.value
  const remedy = 'Watch it on the page, or practise against the house agents with --field.'
  if (saved.isRedacted)
    throw new StartError(`${path} was saved without its entries’ code, so they cannot play. ${remedy}`)
  if (saved.entrants.some(({ kind }) => kind === 'hand'))
    throw new StartError(`${path} was played by hand, so it cannot be played again. ${remedy}`)
  const { level = 1 } = saved.settings
  if (settings.level !== undefined && settings.level !== level)
    throw new StartError(`${path} is a match of level ${level}. Leave out --level.`)
  return saved
}

/**
 * Returns the same field with an earlier version of the user's agent, which gets its name and its seats.
 * @throws StartError unless the field and the file each have one agent of the user's
 */
export async function withEarlierVersion(
  { entrants, own }: MatchField,
  path: string
): Promise<{ entrants: Entrant[]; own: Entrant }> {
  const [current, ...others] = own
  if (current === undefined || others.length > 0)
    throw new StartError(`--compare needs one agent, as in: quorumble try new.js --compare ${shellArgument(path)}`)
  const [earlier, ...more] = (await readHandIns([path])).entrants
  if (earlier === undefined || more.length > 0)
    throw new StartError(`${path} holds several agents. Give --compare the file of one.`)
  const standIn = { ...earlier, name: current.name }
  return { entrants: entrants.with(entrants.indexOf(current), standIn), own: standIn }
}
