/**
 * What a long run of the simulator has to do, cut into slices, and how far it has come. Pure; scripts/longRun.ts does it.
 *
 * The record says more than how many seeds held: of each slice it keeps the hash of its first history and one over all of them. Whoever runs the same seeds must come to the same
 * hashes, on any machine; if not, the rules have changed since, and the record speaks of other code.
 */
import { createHash } from 'node:crypto'

/** Seeds of one slice, and its virtual minutes: some minutes of one process, so that processes seldom start and no worker waits long for the last one. */
export const SLICE_SEEDS = 50
const SLICE_MINUTES = 500
/** Of a hash over histories, hex digits: as many as an event log's own hash has. */
const DIGEST_DIGITS = 16

/** The same network under many seeds. */
export interface Campaign {
  /** Version of the network's rules; left out: 3. */
  rules?: number
  family: string
  /** Null: the family's first mode. */
  mode: string | null
  /** Null: the seed decides. */
  nodes: number | null
  /** The fault mix; left out: fixed. */
  mix?: 'room'
  /** The only kind of liar; left out: the standard kinds. */
  liars?: string
  byzantine: number
  seeds: number
  /** Virtual minutes of each seed; left out: those of the record. */
  minutes?: number
  /** A calm room in which only liars of this kind do something. */
  attack?: string
  /** Its room has no authority, and leaks (R12). */
  leaks?: boolean
  /** Habits of people who come and go. */
  visitors?: string
}

/** How a room lived, in one seed or in all of them together. */
export interface RoomSums {
  /** Time in which the server and somebody else were there, and that of it without a new final block, ms. */
  peopledMs: number
  quietMs: number
  /** The longest pause, ms. */
  longestMs: number
  /** Rooms that stood still for good. */
  dead: number
}

/** How one seed ended; `failed` as the simulator's command line says it. */
export interface SeedResult extends Partial<Omit<RoomSums, 'dead'>> {
  /** When the room died; null: it lives. */
  diedAtMs?: number | null
  virtualMs?: number
  isOutOfBound?: boolean
  newRooms?: number
  longestWaitMs?: number
  seed: number
  finalHeight: number
  messages: number
  logHash: string
  failed: { invariant: string; message: string; at: number } | null
}

export interface SliceRecord {
  /** Seeds that have been run, from the slice's first on. */
  done: number
  /** Event-log hash of the first one. */
  first: string
  /** Over the event-log hashes of all of them, in order. */
  digest: string
  /** Its part of the campaign's sums. */
  rooms?: RoomSums
  /** Of the room mix: the virtual time that was run, and the runs that ended because they left the Byzantine bound. */
  mix?: { virtualMs: number; outOfBound: number }
  /** Of visitors: how often the server replaced the room, and the longest wait of a newcomer. */
  visits?: { newRooms: number; longestWaitMs: number }
}

export interface Progress {
  campaign: Campaign
  firstSeed: number
  failures: SeedResult[]
  slices: SliceRecord[]
  /** Of campaigns with people or attacks. */
  rooms?: RoomSums
}

/** Sums of a record whose histories are no longer those of the code. */
export interface Earlier {
  commit: string
  seeds: number
  virtualHours: number
  violations: number
  stalls: number
}

export interface LongRun {
  /** Virtual minutes of each seed. */
  minutes: number
  /** The commit that the newest seeds ran on. */
  commit: string
  /** Time of all processes together, ms. */
  processMs: number
  earlier: Earlier | null
  plan: Progress[]
}

export interface Slice {
  /** Place of its campaign in the plan, and its own within the campaign. */
  campaign: number
  slice: number
  firstSeed: number
  seeds: number
}

const sliceSeeds = ({ minutes = 1 }: Campaign): number => Math.min(SLICE_SEEDS, Math.floor(SLICE_MINUTES / minutes))

export function newProgress(campaign: Campaign, firstSeed: number): Progress {
  const slices = Array.from({ length: Math.ceil(campaign.seeds / sliceSeeds(campaign)) }, (): SliceRecord => ({ done: 0, first: '', digest: '' }))
  return { campaign, firstSeed, failures: [], slices, ...(isRoom(campaign) ? { rooms: noSums() } : {}) }
}

const noSums = (): RoomSums => ({ peopledMs: 0, quietMs: 0, longestMs: 0, dead: 0 })

const isRoom = ({ attack, visitors }: Campaign): boolean => attack !== undefined || visitors !== undefined

/** What is left, slices of all campaigns in turn: whenever the run is stopped, every family has had its share. Begun slices go on where they stopped. */
export function slicesLeft(plan: readonly Progress[]): Slice[] {
  const slices = plan.flatMap(({ campaign, firstSeed, slices: records }, place) =>
    records.map(({ done }, slice): Slice & { turn: number } => {
      const offset = slice * sliceSeeds(campaign)
      const size = Math.min(sliceSeeds(campaign), campaign.seeds - offset)
      // A campaign of few slices has its turns spread over those of one with many.
      return { campaign: place, slice, firstSeed: firstSeed + offset + done, seeds: size - done, turn: (slice + 0.5) / records.length }
    })
  )
  return slices
    .filter(({ seeds }) => seeds > 0)
    .sort((a, b) => a.turn - b.turn || a.campaign - b.campaign)
    .map(({ campaign, slice, firstSeed, seeds }) => ({ campaign, slice, firstSeed, seeds }))
}

/** The next seeds of each campaign, at most so many: a short run that reaches every campaign. */
export function nextOfEach(slices: readonly Slice[], seeds: number): Slice[] {
  const firsts = slices.filter((slice, i) => slices.findIndex(({ campaign }) => campaign === slice.campaign) === i)
  return firsts.map(slice => ({ ...slice, seeds: Math.min(seeds, slice.seeds) }))
}

/** Takes in how the next seed of a slice has ended. */
export function note(progress: Progress, slice: number, result: SeedResult): void {
  const record = progress.slices[slice]!
  if (record.done === 0) record.first = result.logHash
  record.digest = createHash('sha256').update(`${record.digest}:${result.logHash}`).digest('hex').slice(0, DIGEST_DIGITS)
  record.done++
  const { seed, finalHeight, messages, logHash, failed, peopledMs = 0, quietMs = 0, longestMs = 0, diedAtMs = null } = result
  if (failed !== null) progress.failures.push({ seed, finalHeight, messages, logHash, failed })
  if (progress.campaign.mix === 'room') {
    const mix = (record.mix ??= { virtualMs: 0, outOfBound: 0 })
    mix.virtualMs += result.virtualMs ?? 0
    if (result.isOutOfBound === true) mix.outOfBound++
  }
  if (progress.campaign.visitors !== undefined) {
    const visits = (record.visits ??= { newRooms: 0, longestWaitMs: 0 })
    visits.newRooms += result.newRooms ?? 0
    visits.longestWaitMs = Math.max(visits.longestWaitMs, result.longestWaitMs ?? 0)
  }
  if (progress.rooms === undefined) return
  for (const rooms of [progress.rooms, (record.rooms ??= noSums())]) {
    rooms.peopledMs += peopledMs
    rooms.quietMs += quietMs
    rooms.longestMs = Math.max(rooms.longestMs, longestMs)
    if (diedAtMs !== null) rooms.dead++
  }
}

/** Slices with a failed seed are to be run once more, from their first seed on: its cause has been mended, and what was recorded of a history ended where it failed. */
export function reopen({ campaign, firstSeed, failures, slices, rooms }: Progress): void {
  for (const slice of new Set(failures.splice(0).map(({ seed }) => Math.floor((seed - firstSeed) / sliceSeeds(campaign))))) {
    const { peopledMs, quietMs, dead } = slices[slice]!.rooms ?? noSums()
    slices[slice] = { done: 0, first: '', digest: '' }
    if (rooms === undefined) continue
    rooms.peopledMs -= peopledMs
    rooms.quietMs -= quietMs
    rooms.dead -= dead
    // A record may be older than the sums of its slices.
    if (slices.every(each => each.done === 0 || each.rooms !== undefined)) rooms.longestMs = Math.max(0, ...slices.map(each => each.rooms?.longestMs ?? 0))
  }
}

export function seedsDone({ slices }: Progress): number {
  return slices.reduce((sum, { done }) => sum + done, 0)
}

/** Invariants of liveness begin with an L; a failure of one is a stall, every other one a violation. */
export function countFailures({ failures }: Progress): { violations: number; stalls: number } {
  const stalls = failures.filter(({ failed }) => failed?.invariant.startsWith('L') === true).length
  return { violations: failures.length - stalls, stalls }
}

export function nameOf({ family, mode, nodes, byzantine, attack, visitors, liars }: Campaign): string {
  return [`${family}${mode === null ? '' : `:${mode}`}`, visitors ?? `n=${nodes ?? '4-7'}`, `f=${byzantine}`, ...[attack ?? liars ?? []].flat()].join(' ')
}

const hoursOf = (seeds: number, minutes: number): number => Math.round((seeds * minutes) / 6) / 10

/** Runs of the room mix differ in length. */
function minutesRun(progress: Progress, minutes: number): number {
  if (progress.campaign.mix !== 'room') return seedsDone(progress) * (progress.campaign.minutes ?? minutes)
  return progress.slices.reduce((sum, { mix }) => sum + (mix?.virtualMs ?? 0), 0) / 60_000
}

/** All campaigns together. */
export function sumUp({ commit, minutes, plan }: LongRun): Earlier {
  const sum = { commit, seeds: 0, virtualHours: 0, violations: 0, stalls: 0 }
  let virtualMinutes = 0
  for (const progress of plan) {
    const { violations, stalls } = countFailures(progress)
    sum.seeds += seedsDone(progress)
    virtualMinutes += minutesRun(progress, minutes)
    sum.violations += violations
    sum.stalls += stalls
  }
  return { ...sum, virtualHours: hoursOf(virtualMinutes, 1) }
}

/**
 * The `next` record after an earlier one whose histories have changed.
 * @param changed those campaigns whose have; what the others have run is taken over
 */
export function renew(earlier: LongRun | null, changed: (campaign: Campaign) => boolean, next: LongRun): LongRun {
  if (earlier === null) return next
  const kept = earlier.plan.filter(({ campaign }) => !changed(campaign))
  const plan = next.plan.map(fresh => kept.find(({ campaign }) => nameOf(campaign) === nameOf(fresh.campaign)) ?? fresh)
  const outdated = sumUp({ ...earlier, plan: earlier.plan.filter(progress => !kept.includes(progress)) })
  return { ...next, processMs: kept.length === 0 ? 0 : earlier.processMs, earlier: outdated, plan }
}

/** A history that a record vouches for. */
export interface Sample {
  campaign: Campaign
  seed: number
  logHash: string
}

/** One begun slice of each campaign, another one for each `turn`: running their first seeds tells whether the record speaks of this code. A failed seed tells nothing: its mend changes its history. */
export function samplesOf({ plan }: LongRun, turn: number): Sample[] {
  return plan.flatMap(({ campaign, firstSeed, slices, failures }) => {
    const begun = slices
      .map(({ done, first }, slice) => ({ done, first, seed: firstSeed + slice * sliceSeeds(campaign) }))
      .filter(({ done, seed }) => done > 0 && !failures.some(failure => failure.seed === seed))
    const sample = begun[turn % Math.max(1, begun.length)]
    return sample === undefined ? [] : [{ campaign, seed: sample.seed, logHash: sample.first }]
  })
}

/** The record as a file: one line per slice, so that it grows by what was run, and two of them can be compared. */
export function textOf(run: LongRun): string {
  const text = JSON.stringify(run, null, 2)
  return `${text.replace(/\{\s+"done": (\d+),\s+"first": ("\w*"),\s+"digest": ("\w*")\s+\}/g, '{ "done": $1, "first": $2, "digest": $3 }')}\n`
}

/** The record as docs/FIGURES.md shows it. */
export function figuresOf(run: LongRun): string {
  const all = sumUp(run)
  return [
    ...(run.plan.some(({ rooms }) => rooms !== undefined) ? [...mixRows(run), ...roomRows(run)] : faultRows(run)),
    '',
    `Together ${all.seeds.toLocaleString('en')} seeds, ${all.virtualHours.toLocaleString('en')} virtual hours in ${(run.processMs / 3_600_000).toFixed(1)} hours of their processes, pauses included.`,
    ...(run.earlier === null
      ? []
      : [
          `Before the histories last changed, on ${run.earlier.commit}: ${run.earlier.seeds.toLocaleString('en')} seeds, ${run.earlier.violations} violations, ${run.earlier.stalls} stalls.`
        ])
  ].join('\n')
}

const rowOf = (cells: readonly unknown[]): string => `| ${cells.join(' | ')} |`
const share = (done: number, seeds: number): string => `${done.toLocaleString('en')} of ${seeds.toLocaleString('en')}`

function faultRows({ plan, minutes }: LongRun): string[] {
  const rows = plan.map(progress => {
    const { family, mode, nodes, byzantine, seeds } = progress.campaign
    const { violations, stalls } = countFailures(progress)
    const done = seedsDone(progress)
    return [
      `${family}${mode === null ? '' : `, ${mode}`}`,
      nodes,
      byzantine,
      share(done, seeds),
      `${hoursOf(done, minutes).toLocaleString('en')} h`,
      violations,
      stalls
    ]
  })
  return ['| family | nodes | liars | seeds | virtual time | violations | stalls |', '|---|---|---|---|---|---|---|', ...rows.map(rowOf)]
}

/** One row for open rooms, one for invited rooms and one for each single kind of liar. */
function mixRows({ plan, minutes }: LongRun): string[] {
  const kindOf = ({ campaign: { byzantine, liars } }: Progress): string =>
    byzantine === 0 ? 'open' : `invited, ${liars === undefined ? 'any standard liar' : `\`${liars}\``}`
  const campaigns = plan.filter(({ campaign }) => campaign.mix === 'room')
  const rows = [...new Set(campaigns.map(kindOf))].map(kind => {
    const sum = (value: (progress: Progress) => number): number => campaigns.reduce((all, each) => all + (kindOf(each) === kind ? value(each) : 0), 0)
    const planned = sum(({ campaign }) => campaign.seeds)
    const virtualMinutes = sum(progress => minutesRun(progress, minutes))
    const outOfBound = sum(({ slices }) => slices.reduce((all, { mix }) => all + (mix?.outOfBound ?? 0), 0))
    const failures = [sum(progress => countFailures(progress).violations), sum(progress => countFailures(progress).stalls)]
    return [kind, share(sum(seedsDone), planned), `${hoursOf(1, virtualMinutes)} h`, outOfBound, ...failures]
  })
  const header = ['| room mix | seeds | virtual time | ended at the bound | violations | stalls |', '|---|---|---|---|---|---|']
  return rows.length === 0 ? [] : [...header, ...rows.map(rowOf), '']
}

/** One row for each kind of room, its families together. */
function roomRows({ plan, minutes }: LongRun): string[] {
  const kinds = new Map<string, Progress[]>()
  for (const progress of plan.filter(({ rooms }) => rooms !== undefined)) {
    const { attack, visitors, byzantine } = progress.campaign
    const kind = visitors === undefined ? `liar: \`${attack}\`` : `people: \`${visitors}\`${byzantine === 0 ? '' : ', a liar'}`
    kinds.set(kind, [...(kinds.get(kind) ?? []), progress])
  }
  const rows = [...kinds].map(([kind, parts]) => {
    const sum = (value: (progress: Progress) => number): number => parts.reduce((all, progress) => all + value(progress), 0)
    const quiet =
      sum(({ rooms }) => rooms!.quietMs) /
      Math.max(
        1,
        sum(({ rooms }) => rooms!.peopledMs)
      )
    const visits = parts.flatMap(({ slices }) => slices.flatMap(slice => slice.visits ?? []))
    return [
      kind,
      [...new Set(parts.map(({ campaign }) => campaign.family))].join(', '),
      share(
        sum(seedsDone),
        sum(({ campaign }) => campaign.seeds)
      ),
      `${parts[0]!.campaign.minutes ?? minutes} min`,
      sum(({ rooms }) => rooms!.dead),
      sum(progress => countFailures(progress).violations),
      sum(progress => countFailures(progress).stalls),
      `${(Math.max(...parts.map(({ rooms }) => rooms!.longestMs)) / 1000).toFixed(1)} s`,
      `${(100 * quiet).toFixed(1)} %`,
      visits.length === 0 ? '' : visits.reduce((all, { newRooms }) => all + newRooms, 0),
      visits.length === 0 ? '' : `${Math.max(...visits.map(({ longestWaitMs }) => longestWaitMs)) / 1000} s`
    ]
  })
  return [
    '| room | families | seeds | each | dead | violations | bounds broken | longest pause | time without a final block | new rooms | longest wait of a newcomer |',
    '|---|---|---|---|---|---|---|---|---|---|---|',
    ...rows.map(rowOf)
  ]
}
