/**
 * A class's match: its entries, the draw of each round's seeds, and the results that the teacher's page delivers.
 * The host runs no script. An entry belongs to a place in the class, so it follows its student to a new key.
 */
import { MAX_SCRIPT_LENGTH } from '#agent/config/config'
import { MAX_TOML_LENGTH } from '#agent/config/toml'
import type { MatchLevel } from '#agent/script/tasteMap'
import type { EntryList, EntryPrograms, HandIn, MatchRequest, ReadableRound } from '#shared/classroom/classMatch'
import type { MatchPlace, MatchView, OwnEntry, TeacherCommand } from '#shared/classroom/classroom'
import type { NameOf } from '#shared/classroom/typedNames'
import { MAX_ENTRANTS } from '#shared/contest/contest'
import type { Hex } from '#shared/hex'
import { houseAgentsOf } from '#shared/match/houseAgents'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { Roster } from './roster.ts'
import type { SavedClassMatch, SavedEntry } from './savedClassMatch.ts'

/** The highest first seed that is drawn. The round's other seeds then stay within those of `quorumble try`. */
const MAX_FIRST_SEED = 999_999_000
/** The most rounds of a match in one lesson. Each adds three columns to the lesson's results. */
const MAX_ROUNDS = 30

const NO_MATCH: SavedClassMatch = {
  phase: 'open',
  isShown: false,
  level: 1,
  lastEntry: 0,
  entries: [],
  draw: null,
  rounds: [],
  results: null
}

const CLOSED = fail('match-closed', 'the match takes no entries now, so wait until the teacher opens the next round')
const FULL = fail('match-full', `a match has at most ${MAX_ENTRANTS} entries, so the teacher must first remove one`)

type Request<Kind> = Extract<MatchRequest, { kind: Kind }>

export class ClassMatch {
  private readonly roster: Roster
  private readonly randomInt: (below: number) => number
  #state: SavedClassMatch
  #serial: number
  #percent = 0

  /** @param now starts the serial numbers, so that a restarted host never reuses one */
  constructor(roster: Roster, randomInt: (below: number) => number, now: number, saved?: SavedClassMatch | null) {
    this.roster = roster
    this.randomInt = randomInt
    this.#state = saved ?? NO_MATCH
    this.#serial = now
    for (const { author } of this.#state.entries) if ('key' in author) roster.keepForResults(author.key)
  }

  /** The same object until something changes, or undefined if the class has had no match. */
  get saved(): SavedClassMatch | undefined {
    return this.#state === NO_MATCH ? undefined : this.#state
  }

  get view(): MatchView | undefined {
    if (this.#state === NO_MATCH) return undefined
    const { phase, isShown, level, rounds, draw } = this.#state
    return {
      phase,
      isShown,
      level,
      round: rounds.length + Number(phase === 'open' || phase === 'playing'),
      entries: (draw?.field ?? this.#entries).length,
      percent: this.#percent,
      serial: this.#serial
    }
  }

  #change(change: Partial<SavedClassMatch>): Result<null> {
    this.#state = { ...this.#state, ...change }
    this.#serial++
    return ok(null)
  }

  /** Returns the present key of an entry's student, or null for a file or a student whom the class has forgotten. */
  #studentOf({ author }: Pick<SavedEntry, 'author'>): Hex | null {
    return 'key' in author ? (this.roster.holderOf(author.key) ?? null) : null
  }

  /** The entries that count: the teacher's files, and the latest one of each student who has not been removed. */
  get #entries(): SavedEntry[] {
    const latest = new Map<Hex | number, SavedEntry>()
    for (const entry of this.#state.entries) {
      const student = this.#studentOf(entry)
      if ('file' in entry.author) latest.set(entry.entry, entry)
      else if (student !== null && !this.roster.isRemoved(student)) latest.set(student, entry)
    }
    return [...latest.values()]
  }

  execute(command: Extract<TeacherCommand, { kind: 'match' | 'withdraw' }>): Result<null> {
    const { phase, entries, rounds } = this.#state
    if (command.kind === 'withdraw') {
      if (phase !== 'open') return fail('match-closed', 'the entries are closed, so open them again first')
      const withdrawn = entries.find(({ entry }) => entry === command.entry)
      return withdrawn === undefined ? ok(null) : this.#change({ entries: this.#without(withdrawn) })
    }
    switch (command.step) {
      case 'open':
        return rounds.length < MAX_ROUNDS
          ? this.#open(command.level)
          : fail('too-many-rounds', `a lesson can have ${MAX_ROUNDS} rounds, so start the next lesson for more`)
      case 'close':
        return phase === 'open' ? this.#close() : ok(null)
      case 'hide':
        return this.#change({ isShown: false })
      default:
        return phase === 'replay' || phase === 'podium'
          ? this.#change({ phase: command.step, isShown: true })
          : fail('no-results', 'this round has no results yet, so close its entries and wait for them')
    }
  }

  /** A script can fail on one level only, so a change of level has every entry tried again. */
  #open(level: MatchLevel = this.#state.level): Result<null> {
    const isSameLevel = level === this.#state.level
    const entries = this.#state.entries.map(entry => (isSameLevel ? entry : { ...entry, problem: undefined }))
    return this.#change({ phase: 'open', isShown: true, draw: null, level, entries })
  }

  #close(): Result<null> {
    const entries = this.#entries
    if (entries.length === 0) return fail('no-entries', 'nobody has handed in, so wait for an entry or add a file')
    // Students who are brought back can take the match past its limit.
    if (entries.length > MAX_ENTRANTS) return FULL
    const taken = new Set(houseAgentsOf(this.#state.level).map(({ name }) => name))
    const field = entries.map(({ entry, author }) => {
      const wanted = 'file' in author ? author.file : this.roster.publicNameOf(this.#studentOf({ author })!)
      let name = wanted
      for (let number = 2; taken.has(name); number++) name = `${wanted} ${number}`
      taken.add(name)
      return { entry, name }
    })
    this.#percent = 0
    return this.#change({ phase: 'playing', draw: { firstSeed: 1 + this.randomInt(MAX_FIRST_SEED), field } })
  }

  /** Returns the stored entries without this author's, and without those of forgotten students. */
  #without(replaced: Pick<SavedEntry, 'author'>): SavedEntry[] {
    const file = 'file' in replaced.author ? replaced.author.file : null
    const student = this.#studentOf(replaced)
    return this.#state.entries.filter(({ author }) =>
      'file' in author ? author.file !== file : ![null, student].includes(this.#studentOf({ author }))
    )
  }

  /** Adds an entry, in place of its author's earlier one. */
  handIn(author: SavedEntry['author'], { label, program }: HandIn): Result<null> {
    const { phase, isShown, lastEntry } = this.#state
    if (phase !== 'open' || !isShown) return CLOSED
    if ((program.script?.length ?? 0) > MAX_SCRIPT_LENGTH || program.toml.length > MAX_TOML_LENGTH) return TOO_LONG
    const others = this.#without({ author })
    if (this.#entries.filter(entry => others.includes(entry)).length >= MAX_ENTRANTS) return FULL
    if ('key' in author) this.roster.keepForResults(author.key)
    const entry = lastEntry + 1
    return this.#change({ lastEntry: entry, entries: [...others, { entry, author, label, program }] })
  }

  /** Deletes the entries, the places and the private results of the student who has used these keys. */
  erase(keys: readonly Hex[]): void {
    if (this.#state === NO_MATCH) return
    const { entries, results, rounds } = this.#state
    const playedAs = rounds.at(-1)?.flatMap(({ key, name }) => (keys.includes(key) ? name : [])) ?? []
    this.#change({
      entries: entries.filter(({ author }) => !('key' in author && keys.includes(author.key))),
      rounds: rounds.map(places => places.filter(({ key }) => !keys.includes(key))),
      results: results && { ...results, parts: results.parts.filter(({ name }) => !playedAs.includes(name)) }
    })
  }

  /** For the teacher alone. */
  get list(): EntryList {
    const entries = this.#entries.map(({ entry, author, label, problem }) => {
      const student = this.#studentOf({ author })
      const name =
        'file' in author ? author.file : (this.roster.typedNameOf(student!) ?? this.roster.publicNameOf(student!))
      return { entry, student, name, label, problem }
    })
    const { level, draw, rounds } = this.#state
    return { entries, level, draw, rounds: rounds.length }
  }

  /** For the teacher alone. */
  programsOf(wanted: readonly number[]): EntryPrograms {
    return this.#state.entries.flatMap(({ entry, program }) => (wanted.includes(entry) ? { entry, program } : []))
  }

  recordTrials({ level, trials }: Request<'tried'>): Result<null> {
    if (level !== this.#state.level) return ok(null)
    const problems = new Map(trials.map(({ entry, problem }) => [entry, problem]))
    const entries = this.#state.entries.map(each =>
      problems.has(each.entry) ? { ...each, problem: problems.get(each.entry) } : each
    )
    return this.#change({ entries })
  }

  /** Two of the teacher's screens may play the same round, and the faster one counts. */
  recordProgress({ firstSeed, percent }: Request<'progress'>): void {
    if (this.#state.draw?.firstSeed === firstSeed) this.#percent = Math.min(100, Math.max(this.#percent, percent))
  }

  /** Ignores the results of a round that has some already, or whose entries have been opened again. */
  publish({ firstSeed, ranking, results }: Request<'publish'>): Result<null> {
    const { draw, entries, rounds } = this.#state
    if (draw?.firstSeed !== firstSeed) return ok(null)
    const places = ranking.flatMap(place => {
      const played = draw.field.find(({ name }) => name === place.name)
      const author = entries.find(({ entry }) => entry === played?.entry)?.author
      return author !== undefined && 'key' in author ? { ...place, key: author.key } : []
    })
    // A student who was erased during the round must not return with their code.
    const erased = draw.field.filter(played => !entries.some(({ entry }) => entry === played.entry))
    const parts = results.parts.filter(part => !erased.some(({ name }) => name === part.name))
    return this.#change({ phase: 'replay', draw: null, rounds: [...rounds, places], results: { ...results, parts } })
  }

  /**
   * @param reader the teacher, a student's key, or null for a projector
   * @param nameOf returns the typed names that the reader may see
   */
  resultsFor(reader: 'teacher' | { key: Hex } | null, nameOf: NameOf): Result<ReadableRound> {
    const { results, rounds } = this.#state
    if (results === null) return fail('no-results', 'the match has no results yet, so wait until a round has ended')
    const places = rounds.at(-1) ?? []
    const keys = reader === null || reader === 'teacher' ? [] : this.roster.keysOf(reader.key)
    const own = places.findLast(({ key }) => keys.includes(key))
    const typedNames = places.flatMap(({ key, name }): [string, string][] => {
      const typed = nameOf(this.roster.holderOf(key) ?? key)
      return typed === undefined ? [] : [[name, typed]]
    })
    const parts = results.parts.filter(({ name }) => reader === 'teacher' || name === own?.name)
    return ok({ shared: results.shared, parts, round: rounds.length, typedNames })
  }

  /** For each round with results, the places under the students' present keys. */
  get places(): MatchPlace[][] {
    return this.#state.rounds.map(places =>
      places.map(({ key, ...place }) => ({ ...place, publicKey: this.roster.holderOf(key) ?? key }))
    )
  }

  ownEntryOf(publicKey: Hex): OwnEntry | undefined {
    const keys = this.roster.keysOf(publicKey)
    const own = this.#state.entries.findLast(({ author }) => 'key' in author && keys.includes(author.key))
    return own && { label: own.label, isTried: own.problem !== undefined, problem: own.problem ?? undefined }
  }
}

const TOO_LONG = fail(
  'entry-too-long',
  `a script can have ${MAX_SCRIPT_LENGTH} characters and a configuration ${MAX_TOML_LENGTH}, so shorten this entry`
)
