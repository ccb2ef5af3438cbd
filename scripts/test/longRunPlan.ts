/**
 * Plans a long simulation run as slices of seeds and records its progress. This module is pure;
 * scripts/test/longRun.ts runs the slices.
 *
 * For each slice, the record stores the hash of the first history and a digest of all of them. The
 * same seeds must produce the same hashes on any machine. A mismatch means that the behaviour has
 * changed and the record no longer applies.
 */
import { createHash } from 'node:crypto'

/**
 * The maximum number of seeds and the maximum number of virtual minutes in one slice (the batch
 * that one process runs). A slice should take a few minutes. Shorter slices would waste time
 * starting processes, and longer ones would leave workers idle at the end.
 */
export const SLICE_SEEDS = 50
const SLICE_MINUTES = 500
/** The length of a slice's digest in hex digits, which equals the length of an event log hash. */
const DIGEST_DIGITS = 16

/** One network configuration, simulated with many seeds. */
export interface Campaign {
  /** The rules version of the network. Defaults to 3. */
  rules?: number
  family: string
  /** The variant of the consensus family. Null selects the family's first variant. */
  mode: string | null
  /** The number of nodes, or null to derive the number from each seed. */
  nodes: number | null
  /**
   * Which set of randomised faults to use. With `room`, members come and go. By default the
   * validator set is fixed.
   */
  mix?: 'room'
  /** Restricts Byzantine nodes to this behaviour. By default they use the standard behaviours. */
  liars?: string
  byzantine: number
  seeds: number
  /** Virtual minutes per seed. Defaults to `LongRun.minutes`. */
  minutes?: number
  /** Runs an otherwise fault-free room in which the Byzantine nodes use this attack. */
  attack?: string
  /** If true, the room has no authority and uses the inactivity leak (R12). */
  leaks?: boolean
  /** The pattern in which visitors join and leave. */
  visitors?: string
}

/** Liveness statistics of a room, for one seed or summed over many. */
export interface RoomTotals {
  /**
   * `peopledMs` is the time during which the server and at least one other node were present.
   * `quietMs` is how much of `peopledMs` passed without a new final block.
   */
  peopledMs: number
  quietMs: number
  /** The longest pause in finality. */
  longestMs: number
  /** The number of simulated runs in which the chain halted permanently. */
  dead: number
}

/** The result of one seed, as the simulator prints it with `--json`. */
export interface SeedResult extends Partial<Omit<RoomTotals, 'dead'>> {
  /** When the room halted permanently, or null if it did not. */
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
  /** The number of seeds completed, counted from the start of the slice. */
  done: number
  /** The event log hash of the first seed. */
  first: string
  /** A digest of the event log hashes of all completed seeds, in order. */
  digest: string
  /** This slice's contribution to the campaign's totals. */
  rooms?: RoomTotals
  /**
   * For campaigns with randomised room faults: the virtual time simulated, and the number of runs
   * that ended early because Byzantine nodes held a third of a validator set.
   */
  mix?: { virtualMs: number; outOfBound: number }
  /**
   * For campaigns with visitors: how often the server replaced a stalled room with a new one, and
   * the longest time that a newcomer waited.
   */
  visits?: { newRooms: number; longestWaitMs: number }
}

export interface Progress {
  campaign: Campaign
  firstSeed: number
  failures: SeedResult[]
  slices: SliceRecord[]
  /** The campaign's liveness statistics. Present only for campaigns with visitors or attacks. */
  rooms?: RoomTotals
}

/**
 * The totals of a long run. The record also keeps the totals of the previous run, which the current
 * code no longer reproduces.
 */
export interface RunSummary {
  commit: string
  seeds: number
  virtualHours: number
  violations: number
  stalls: number
}

export interface LongRun {
  /** Virtual minutes per seed. */
  minutes: number
  /** The commit that the newest seeds ran on. */
  commit: string
  /** The total running time of all simulator processes. */
  processMs: number
  earlier: RunSummary | null
  plan: Progress[]
}

export interface Slice {
  /** The index of this slice's campaign in the plan. */
  campaign: number
  slice: number
  firstSeed: number
  seeds: number
}

const sliceSeeds = ({ minutes = 1 }: Campaign): number => Math.min(SLICE_SEEDS, Math.floor(SLICE_MINUTES / minutes))

export function newProgress(campaign: Campaign, firstSeed: number): Progress {
  const slices = Array.from({ length: Math.ceil(campaign.seeds / sliceSeeds(campaign)) }, (): SliceRecord => ({
    done: 0,
    first: '',
    digest: ''
  }))
  return { campaign, firstSeed, failures: [], slices, ...(tracksRoomTotals(campaign) ? { rooms: emptyTotals() } : {}) }
}

const emptyTotals = (): RoomTotals => ({ peopledMs: 0, quietMs: 0, longestMs: 0, dead: 0 })

const tracksRoomTotals = ({ attack, visitors }: Campaign): boolean => attack !== undefined || visitors !== undefined

/**
 * Returns the unfinished slices, interleaved so that all campaigns advance evenly whenever the run
 * is stopped. A partly finished slice resumes at its next seed.
 */
export function remainingSlices(plan: readonly Progress[]): Slice[] {
  const slices = plan.flatMap(({ campaign, firstSeed, slices: records }, campaignIndex) =>
    records.map(({ done }, slice): Slice & { turn: number } => {
      const offset = slice * sliceSeeds(campaign)
      const size = Math.min(sliceSeeds(campaign), campaign.seeds - offset)
      // Sort each slice by its relative position within its campaign. This spreads the slices of a
      // short campaign evenly among those of a long one.
      return {
        campaign: campaignIndex,
        slice,
        firstSeed: firstSeed + offset + done,
        seeds: size - done,
        turn: (slice + 0.5) / records.length
      }
    })
  )
  return slices
    .filter(({ seeds }) => seeds > 0)
    .sort((a, b) => a.turn - b.turn || a.campaign - b.campaign)
    .map(({ campaign, slice, firstSeed, seeds }) => ({ campaign, slice, firstSeed, seeds }))
}

/**
 * Selects up to `seeds` further seeds from each campaign, for a short run that covers all of them.
 */
export function nextSeedsPerCampaign(slices: readonly Slice[], seeds: number): Slice[] {
  const firstSlices = slices.filter((slice, i) => slices.findIndex(({ campaign }) => campaign === slice.campaign) === i)
  return firstSlices.map(slice => ({ ...slice, seeds: Math.min(seeds, slice.seeds) }))
}

/** Records the result of the next seed in a slice. */
export function recordResult(progress: Progress, slice: number, result: SeedResult): void {
  const record = progress.slices[slice]!
  if (record.done === 0) record.first = result.logHash
  record.digest = createHash('sha256')
    .update(`${record.digest}:${result.logHash}`)
    .digest('hex')
    .slice(0, DIGEST_DIGITS)
  record.done++
  const {
    seed,
    finalHeight,
    messages,
    logHash,
    failed,
    peopledMs = 0,
    quietMs = 0,
    longestMs = 0,
    diedAtMs = null
  } = result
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
  for (const rooms of [progress.rooms, (record.rooms ??= emptyTotals())]) {
    rooms.peopledMs += peopledMs
    rooms.quietMs += quietMs
    rooms.longestMs = Math.max(rooms.longestMs, longestMs)
    if (diedAtMs !== null) rooms.dead++
  }
}

/**
 * Resets every slice that contains a failed seed, so that it runs again from its first seed after a
 * fix. The recorded digest is no longer valid, because the failed history ended at the failure.
 */
export function resetFailedSlices({ campaign, firstSeed, failures, slices, rooms }: Progress): void {
  for (const slice of new Set(
    failures.splice(0).map(({ seed }) => Math.floor((seed - firstSeed) / sliceSeeds(campaign)))
  )) {
    const { peopledMs, quietMs, dead } = slices[slice]!.rooms ?? emptyTotals()
    slices[slice] = { done: 0, first: '', digest: '' }
    if (rooms === undefined) continue
    rooms.peopledMs -= peopledMs
    rooms.quietMs -= quietMs
    rooms.dead -= dead
    // Recompute the longest pause in finality only if every started slice has its own statistics.
    // Older records have no statistics per slice.
    if (slices.every(each => each.done === 0 || each.rooms !== undefined))
      rooms.longestMs = Math.max(0, ...slices.map(each => each.rooms?.longestMs ?? 0))
  }
}

export function seedsDone({ slices }: Progress): number {
  return slices.reduce((sum, { done }) => sum + done, 0)
}

/**
 * Counts the failures by kind. A failed liveness invariant (its id starts with L) is a stall, and
 * any other failure is a safety violation.
 */
export function countFailures({ failures }: Progress): { violations: number; stalls: number } {
  const stalls = failures.filter(({ failed }) => failed?.invariant.startsWith('L') === true).length
  return { violations: failures.length - stalls, stalls }
}

export function campaignName({ family, mode, nodes, byzantine, attack, visitors, liars }: Campaign): string {
  return [
    `${family}${mode === null ? '' : `:${mode}`}`,
    visitors ?? `n=${nodes ?? '4-7'}`,
    `f=${byzantine}`,
    ...[attack ?? liars ?? []].flat()
  ].join(' ')
}

const toHours = (seeds: number, minutes: number): number => Math.round((seeds * minutes) / 6) / 10

/**
 * Returns the virtual minutes simulated. Runs with randomised room faults vary in length, so their
 * recorded time is used.
 */
function minutesRun(progress: Progress, minutes: number): number {
  if (progress.campaign.mix !== 'room') return seedsDone(progress) * (progress.campaign.minutes ?? minutes)
  return progress.slices.reduce((sum, { mix }) => sum + (mix?.virtualMs ?? 0), 0) / 60_000
}

/** Returns the totals over all campaigns. */
export function summariseRun({ commit, minutes, plan }: LongRun): RunSummary {
  const sum = { commit, seeds: 0, virtualHours: 0, violations: 0, stalls: 0 }
  let virtualMinutes = 0
  for (const progress of plan) {
    const { violations, stalls } = countFailures(progress)
    sum.seeds += seedsDone(progress)
    virtualMinutes += minutesRun(progress, minutes)
    sum.violations += violations
    sum.stalls += stalls
  }
  return { ...sum, virtualHours: toHours(virtualMinutes, 1) }
}

/**
 * Creates a new progress record from `earlier`, after a code change has altered the simulated
 * histories.
 * @param changed selects the campaigns to restart; the others keep their progress
 */
export function restartCampaigns(
  earlier: LongRun | null,
  changed: (campaign: Campaign) => boolean,
  next: LongRun
): LongRun {
  if (earlier === null) return next
  const unchanged = earlier.plan.filter(({ campaign }) => !changed(campaign))
  const plan = next.plan.map(
    fresh => unchanged.find(({ campaign }) => campaignName(campaign) === campaignName(fresh.campaign)) ?? fresh
  )
  const outdated = summariseRun({ ...earlier, plan: earlier.plan.filter(progress => !unchanged.includes(progress)) })
  return { ...next, processMs: unchanged.length === 0 ? 0 : earlier.processMs, earlier: outdated, plan }
}

/** A recorded seed and the event log hash that it must reproduce. */
export interface Sample {
  campaign: Campaign
  seed: number
  logHash: string
}

/**
 * Picks seeds to replay, which shows whether the record still matches the code. It takes the first
 * seed of one started slice per campaign, and `turn` selects which slice. Failed seeds are skipped,
 * because a fix changes their history.
 */
export function pickSamples({ plan }: LongRun, turn: number): Sample[] {
  return plan.flatMap(({ campaign, firstSeed, slices, failures }) => {
    const started = slices
      .map(({ done, first }, slice) => ({ done, first, seed: firstSeed + slice * sliceSeeds(campaign) }))
      .filter(({ done, seed }) => done > 0 && !failures.some(failure => failure.seed === seed))
    const sample = started[turn % Math.max(1, started.length)]
    return sample === undefined ? [] : [{ campaign, seed: sample.seed, logHash: sample.first }]
  })
}

/** Serialises the record as JSON. Simple slices take one line each, which keeps diffs small. */
export function serialiseRun(run: LongRun): string {
  const text = JSON.stringify(run, null, 2)
  return `${text.replace(/\{\s+"done": (\d+),\s+"first": ("\w*"),\s+"digest": ("\w*")\s+\}/g, '{ "done": $1, "first": $2, "digest": $3 }')}\n`
}

/** Renders the record as Markdown for docs/FIGURES.md. */
export function renderResults(run: LongRun): string {
  const all = summariseRun(run)
  return [
    ...(run.plan.some(({ rooms }) => rooms !== undefined) ? [...mixRows(run), ...roomRows(run)] : faultRows(run)),
    '',
    `Total: ${all.seeds.toLocaleString('en')} seeds and ${all.virtualHours.toLocaleString('en')} virtual hours, in ${(run.processMs / 3_600_000).toFixed(1)} hours of process time including pauses.`,
    ...(run.earlier === null
      ? []
      : [
          `Previous record, at commit ${run.earlier.commit}: ${run.earlier.seeds.toLocaleString('en')} seeds, ${run.earlier.violations} violations, ${run.earlier.stalls} stalls.`
        ])
  ].join('\n')
}

const tableRow = (cells: readonly unknown[]): string => `| ${cells.join(' | ')} |`
const formatProgress = (done: number, seeds: number): string =>
  `${done.toLocaleString('en')} of ${seeds.toLocaleString('en')}`

function faultRows({ plan, minutes }: LongRun): string[] {
  const rows = plan.map(progress => {
    const { family, mode, nodes, byzantine, seeds } = progress.campaign
    const { violations, stalls } = countFailures(progress)
    const done = seedsDone(progress)
    return [
      `${family}${mode === null ? '' : `, ${mode}`}`,
      nodes,
      byzantine,
      formatProgress(done, seeds),
      `${toHours(done, minutes).toLocaleString('en')} h`,
      violations,
      stalls
    ]
  })
  return [
    '| family | nodes | Byzantine nodes | seeds | virtual time | violations | stalls |',
    '|---|---|---|---|---|---|---|',
    ...rows.map(tableRow)
  ]
}

/**
 * Renders the table rows for campaigns with randomised room faults: one for open rooms, one for
 * invitation-only rooms and one for each Byzantine behaviour.
 */
function mixRows({ plan, minutes }: LongRun): string[] {
  const kindOf = ({ campaign: { byzantine, liars } }: Progress): string =>
    byzantine === 0 ? 'open' : `invited, ${liars === undefined ? 'any standard Byzantine behaviour' : `\`${liars}\``}`
  const campaigns = plan.filter(({ campaign }) => campaign.mix === 'room')
  const rows = [...new Set(campaigns.map(kindOf))].map(kind => {
    const sum = (value: (progress: Progress) => number): number =>
      campaigns.reduce((all, each) => all + (kindOf(each) === kind ? value(each) : 0), 0)
    const planned = sum(({ campaign }) => campaign.seeds)
    const virtualMinutes = sum(progress => minutesRun(progress, minutes))
    const outOfBound = sum(({ slices }) => slices.reduce((all, { mix }) => all + (mix?.outOfBound ?? 0), 0))
    const failures = [
      sum(progress => countFailures(progress).violations),
      sum(progress => countFailures(progress).stalls)
    ]
    return [kind, formatProgress(sum(seedsDone), planned), `${toHours(1, virtualMinutes)} h`, outOfBound, ...failures]
  })
  const header = [
    '| room mix | seeds | virtual time | exceeded the Byzantine bound | violations | stalls |',
    '|---|---|---|---|---|---|'
  ]
  return rows.length === 0 ? [] : [...header, ...rows.map(tableRow), '']
}

/** Renders one table row for each attack or visitor pattern, summed over the consensus families. */
function roomRows({ plan, minutes }: LongRun): string[] {
  const kinds = new Map<string, Progress[]>()
  for (const progress of plan.filter(({ rooms }) => rooms !== undefined)) {
    const { attack, visitors, byzantine } = progress.campaign
    const kind =
      visitors === undefined
        ? `attack: \`${attack}\``
        : `visitors: \`${visitors}\`${byzantine === 0 ? '' : ', one Byzantine node'}`
    kinds.set(kind, [...(kinds.get(kind) ?? []), progress])
  }
  const rows = [...kinds].map(([kind, parts]) => {
    const sum = (value: (progress: Progress) => number): number =>
      parts.reduce((all, progress) => all + value(progress), 0)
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
      formatProgress(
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
    '| room | families | seeds | time per seed | halted | violations | liveness failures | longest pause | time without a final block | new rooms | longest wait of a newcomer |',
    '|---|---|---|---|---|---|---|---|---|---|---|',
    ...rows.map(tableRow)
  ]
}
