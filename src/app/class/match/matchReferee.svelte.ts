/**
 * The work of the teacher's page in a match: it tries each new entry for a few turns, and plays a round once its
 * entries are closed. It takes its tasks from the host, so it continues after a reload or a restart of the host.
 */
import { TURN_BLOCKS } from '#agent/script/tasteMap'
import type { MatchLevel } from '#agent/script/tasteMap'
import { EntryList, EntryPrograms, MAX_ENTRY_TEXT_LENGTH } from '#shared/classroom/classMatch'
import type { Draw, MatchRequest } from '#shared/classroom/classMatch'
import type { ClassBoard } from '#shared/classroom/classroom'
import type { ContestSettings, Entrant } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import type { MatchResults, MatchSettings } from '#shared/match/match'
import { rankMatch } from '#shared/match/matchRanking'
import { DEFAULT_MATCH } from '#shared/match/rules'
import { matchText } from '#app/i18n/agent/match'
import { fetchHouseAgents } from '#app/room/match/houseField'
import { MatchRun } from '#app/room/match/matchRun.svelte.js'
import { LOST } from './matchLine.ts'
import type { MatchLine } from './matchLine.ts'
import { splitResults } from './roundResults.ts'

/** With fewer entries, the house agents play too, so that there are rivals to beat and to learn from. */
export const MIN_FIELD = 6
/** How often the page looks for a task. */
const TICK_MS = 500
/** The step in which progress is reported, because every step sends a new board to every student. */
const PERCENT_STEP = 5
/** A worker can fail to load on a busy laptop or while the server restarts, and the whole class waits for it. */
const MAX_ATTEMPTS = 3
/** Three turns reach the code that reads the listeners and the script's memory. */
const TRIAL: ContestSettings = { firstSeed: 1, seeds: 1, blocks: 3 * TURN_BLOCKS }

export class MatchReferee {
  list = $state.raw<EntryList | null>(null)
  /** Why the work has stopped until `retry`, as a sentence. */
  failure = $state('')
  readonly #run = new MatchRun()
  readonly #line: MatchLine
  readonly #board: () => ClassBoard
  readonly #timer = setInterval(() => void this.#tick(), TICK_MS)
  /** The state of the board for which `list` was fetched. */
  #listedAt = ''
  #isAsking = false
  #isWorking = false
  #isStopped = false
  /** The first seed of the round that is being played. */
  #playing: number | null = null
  /** Results that the host may not have yet. */
  #played: Extract<MatchRequest, { kind: 'publish' }> | null = null

  constructor(line: MatchLine, board: () => ClassBoard) {
    this.#line = line
    this.#board = board
  }

  stop(): void {
    this.#isStopped = true
    clearInterval(this.#timer)
    this.#run.stop()
  }

  retry(): void {
    this.failure = ''
  }

  async #tick(): Promise<void> {
    if (this.#isAsking) return
    this.#isAsking = true
    const isListed = await this.#refreshList()
    await this.#followRound()
    this.#isAsking = false
    if (!isListed || this.#isWorking || this.#isStopped || this.failure !== '') return
    const { draw, entries, level } = this.list!
    const untried = entries.filter(({ problem }) => problem === undefined).map(({ entry }) => entry)
    if (draw === null && untried.length === 0) return
    this.#isWorking = true
    await (draw === null ? this.#try(untried, level) : this.#playRound(draw, level))
    this.#isWorking = false
    this.#listedAt = ''
  }

  /** @returns whether `list` is current */
  async #refreshList(): Promise<boolean> {
    const { match, namesSerial } = this.#board()
    const state = String([match?.serial, match?.entries, namesSerial])
    if (state === this.#listedAt) return true
    const reply = await this.#line.ask({ kind: 'list' }, EntryList)
    if (!reply.ok) return false
    if (reply.value.draw?.firstSeed !== this.list?.draw?.firstSeed) this.retry()
    this.list = reply.value
    this.#listedAt = state
    return true
  }

  /** Reports the progress of the round that is being played, or gives it up if the host no longer waits for it. */
  async #followRound(): Promise<void> {
    const firstSeed = this.#playing
    if (firstSeed === null) return
    if (firstSeed !== this.list?.draw?.firstSeed) return this.#run.stop()
    const percent = PERCENT_STEP * Math.floor((100 * this.#run.progress) / PERCENT_STEP)
    if (percent > (this.#board().match?.percent ?? 0)) await this.#line.send({ kind: 'progress', firstSeed, percent })
  }

  async #try(entries: readonly number[], level: MatchLevel): Promise<void> {
    const entrants = await this.#entrantsOf(
      entries.map(entry => ({ entry, name: String(entry) })),
      level
    )
    const results = entrants && (await this.#play(entrants, { ...TRIAL, level }))
    if (results === null) return
    const outcomes = [...rankMatch(results), ...results.refused.map(entrant => ({ entrant, problem: entrant.problem }))]
    const trials = outcomes
      .filter(({ entrant }) => entrant.kind === 'file')
      .map(({ entrant, problem }) => ({
        entry: Number(entrant.name),
        problem: problem ? describeProblem(entrant, problem).slice(0, MAX_ENTRY_TEXT_LENGTH) : null
      }))
    await this.#deliver({ kind: 'tried', level, trials })
  }

  async #playRound({ firstSeed, field }: Draw, level: MatchLevel): Promise<void> {
    if (this.#played?.firstSeed !== firstSeed) {
      const entrants = await this.#entrantsOf(field, level)
      if (entrants === null) return
      const running = this.#play(entrants, { ...DEFAULT_MATCH, firstSeed, level })
      this.#playing = firstSeed
      const results = await running
      this.#playing = null
      if (results === null) return
      const ranking = rankMatch(results).map(({ entrant, rank, score }) => ({
        name: entrant.name,
        rank,
        score: score.mean
      }))
      this.#played = { kind: 'publish', firstSeed, ranking, results: splitResults(results) }
    }
    await this.#deliver(this.#played)
  }

  /** What is lost is sent again later, because the host still lists the task. */
  async #deliver(request: MatchRequest): Promise<void> {
    const sent = await this.#line.send(request)
    if (!sent.ok && sent.code !== LOST) this.failure = sent.detail
  }

  /** @returns the entries with any house agents, or null if they could not be fetched */
  async #entrantsOf(field: Draw['field'], level: MatchLevel): Promise<Entrant[] | null> {
    const reply = await this.#line.ask({ kind: 'programs', entries: field.map(({ entry }) => entry) }, EntryPrograms)
    if (!reply.ok) return null
    const entrants = field.flatMap(({ entry, name }): Entrant[] => {
      const program = reply.value.find(each => each.entry === entry)?.program
      return program === undefined ? [] : [{ kind: 'file', name, program }]
    })
    if (entrants.length >= MIN_FIELD) return entrants
    try {
      return [...entrants, ...(await fetchHouseAgents(level))]
    } catch {
      this.failure = matchText.houseFailed
      return null
    }
  }

  async #play(entrants: readonly Entrant[], settings: MatchSettings): Promise<MatchResults | null> {
    for (let attempt = 1; attempt <= MAX_ATTEMPTS && !this.#isStopped; attempt++) {
      const results = await this.#run.start(entrants, settings)
      if (this.#run.failure === null) return results
    }
    this.failure = this.#run.failure ?? ''
    return null
  }
}
