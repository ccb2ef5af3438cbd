/** Fetches the results of the class's latest round, as far as this page may see them. */
import { ReadableRound } from '#shared/classroom/classMatch'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults } from '#shared/match/match'
import type { SavedMatch } from '#shared/match/matchFile'
import { shapesOf } from '#app/room/match/entryLooks'
import { LOST } from './matchLine.ts'
import type { MatchLine } from './matchLine.ts'
import { joinResults } from './roundResults.ts'

/** The pause before the results are requested again from a class that has not answered. */
const RETRY_MS = 3000

export class LatestRound {
  /** `match` has the names under which the entries played, and `own` is the one that has a student's part. */
  loaded = $state.raw<{ round: number; match: SavedMatch; own: string | undefined } | null>(null)
  /** A sentence. */
  failure = $state('')
  #typedNames = $state.raw<ReadonlyMap<string, string>>(new Map())

  /** They follow from the names under which the entries played. */
  readonly shapes = $derived(shapesOf(this.loaded?.match.entrants ?? []))

  /** The results under the names that this page shows. */
  readonly named = $derived.by((): MatchResults | null => {
    if (this.loaded === null) return null
    const { match } = this.loaded
    const rename = (entrant: Entrant) => ({ ...entrant, name: this.#typedNames.get(entrant.name) ?? entrant.name })
    return { ...match, entrants: match.entrants.map(rename), refused: match.refused.map(rename) }
  })

  /**
   * Call this while a component initialises.
   * @param version changes whenever the round or the visible names do
   */
  constructor(line: MatchLine, version: () => string) {
    let attempt = $state(0)
    const wanted = $derived(`${version()} ${attempt}`)
    $effect(() => {
      let awaited: string | null = wanted
      let timer: ReturnType<typeof setTimeout> | undefined
      void line.ask({ kind: 'results' }, ReadableRound).then(reply => {
        if (awaited === null) return
        if (reply.ok) return this.#take(reply.value)
        this.failure = reply.detail
        if (reply.code === LOST) timer = setTimeout(() => attempt++, RETRY_MS)
      })
      return () => {
        awaited = null
        clearTimeout(timer)
      }
    })
  }

  #take(readable: ReadableRound): void {
    this.#typedNames = new Map(readable.typedNames)
    this.failure = ''
    // New names must not restart the replay.
    if (readable.round === this.loaded?.round) return
    const match = joinResults(readable)
    if (match.ok) this.loaded = { round: readable.round, match: match.value, own: readable.parts[0]?.name }
    else this.failure = match.detail
  }
}
