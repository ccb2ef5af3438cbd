/** Decides what `npm run sim:long` simulates. The first seed determines the whole sequence. */
import { FAMILIES } from '#core/families/registry'
import { Random } from '#sim/engine/random'
import { ADVERSARY_KINDS } from '#sim/engine/scenario'

/** A simulation allocates mostly short-lived objects, so a large young generation is faster. */
export const SIMULATOR_GC_FLAGS = ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=32']

/** The values of the simulator's flags, by name. */
type Flags = Record<string, string | number>

/** Consecutive seeds of one scenario. They share a process, whose first run is slow. */
export interface Batch {
  scenario: string
  flags: Flags
  firstSeed: number
  seeds: number
}

/** Restricts a run to some of the batches. */
export interface Selection {
  /** Leaves out the fixed mix. */
  rooms?: boolean | undefined
  family?: string | undefined
  /** Replaces the size of the room, and leaves out visitors and halls, which have their own sizes. */
  nodes?: number | undefined
}

/** Behaviours that depend on the setup that `--attack` gives them. */
const ATTACKS = ADVERSARY_KINDS.slice(ADVERSARY_KINDS.indexOf('lateShow'))
/** The room mix can also run a cloned key. */
const ROOM_ADVERSARIES = ADVERSARY_KINDS.filter(kind => kind === 'clone' || !ATTACKS.includes(kind))

const SMALL = [4, 7] as const
/** With more than seven validators, the rules for sending blocks and certificates differ. */
const LARGE = [8, 16] as const

interface Scenario {
  name: string
  /** The range of room sizes, or null if the scenario or its seed decides. */
  sizes: readonly [number, number] | null
  /** Seeds per batch. Costly scenarios have fewer, so that none takes most of the time. */
  seeds: number
  isFixedMix?: true
  /** The only family and mode that the scenario runs in. */
  variant?: { family: string; mode: string }
  flags(random: Random, byzantine: number): Flags
}

const openRoom = (): Flags => ({ mix: 'room', byzantine: 0, minutes: 4 })
const invitedRoom: Scenario['flags'] = (random, byzantine) => ({
  mix: 'room',
  byzantine,
  adversaries: random.pick(ROOM_ADVERSARIES),
  minutes: 4
})
const attack: Scenario['flags'] = (random, byzantine) => ({ attack: random.pick(ATTACKS), byzantine, minutes: 2 })
const fixedMix =
  (minutes: number): Scenario['flags'] =>
  (random, byzantine) => ({ mix: 'fixed', byzantine, interval: random.pick([2, 2, 2, 10]), minutes })
const visitors: Scenario['flags'] = random => ({
  visitors: random.pick(['passing', 'groups', 'passing,restarts', 'class']),
  byzantine: random.pick([0, 0, 1]),
  minutes: 10
})
/** Each seed picks a small hall, whose seats change most often. */
const smallHall = (): Flags => ({ mix: 'hall', minutes: 6 })
/** One in five of these halls has 300 members, which takes minutes. */
const largeHall: Scenario['flags'] = random => ({ mix: 'hall', nodes: random.pick([33, 34, 40, 64, 300]), minutes: 4 })
const weightedHall: Scenario['flags'] = random => ({
  mix: 'hall',
  weights: random.pick(['stake', 'space']),
  minutes: 8
})
/** The seed picks the size of three in four lectures, which are small. */
const lecture: Scenario['flags'] = random => ({
  mix: 'lecture',
  ...(random.chance(250) && { nodes: random.pick([33, 40, 64]) }),
  minutes: 10
})
/** The seed picks the size of three in four slow classes, which are small. */
const slowClass: Scenario['flags'] = random => ({
  mix: 'wifi',
  ...(random.chance(250) && { nodes: random.pick([33, 40]) }),
  minutes: 6
})
/** Founders take turns, so that invited rooms are crowded too. */
const invitedHall: Scenario['flags'] = random => ({
  mix: 'room',
  nodes: random.between(...LARGE),
  committee: random.between(...SMALL),
  byzantine: 1,
  minutes: 4
})

/** Byzantine members with keys that lend to them, in a room with a committee and in one without. */
const lendingHall = (): Flags => ({ mix: 'hall', byzantine: 1, adversaries: 'lender', minutes: 4 })
const lendingAttack: Scenario['flags'] = (_, byzantine) => ({ attack: 'lender', byzantine, minutes: 2 })
const BACKED = { family: 'midnight', mode: 'backed' }

const SCENARIOS: readonly Scenario[] = [
  { name: 'open room', sizes: SMALL, seeds: 6, flags: openRoom },
  { name: 'invited room', sizes: SMALL, seeds: 6, flags: invitedRoom },
  { name: 'fixed mix', sizes: SMALL, seeds: 3, isFixedMix: true, flags: fixedMix(10) },
  { name: 'attack', sizes: SMALL, seeds: 2, flags: attack },
  { name: 'large open room', sizes: LARGE, seeds: 1, flags: openRoom },
  { name: 'large invited room', sizes: LARGE, seeds: 1, flags: invitedRoom },
  { name: 'large fixed mix', sizes: LARGE, seeds: 1, isFixedMix: true, flags: fixedMix(4) },
  { name: 'large attack', sizes: LARGE, seeds: 1, flags: attack },
  { name: 'visitors', sizes: null, seeds: 1, flags: visitors },
  { name: 'small hall', sizes: null, seeds: 4, flags: smallHall },
  { name: 'invited hall', sizes: null, seeds: 2, flags: invitedHall },
  { name: 'weighted hall', sizes: null, seeds: 2, flags: weightedHall },
  { name: 'lecture', sizes: null, seeds: 3, flags: lecture },
  { name: 'slow class', sizes: null, seeds: 2, flags: slowClass },
  { name: 'large hall', sizes: null, seeds: 1, flags: largeHall },
  { name: 'lenders in a hall', sizes: null, seeds: 2, variant: BACKED, flags: lendingHall },
  { name: 'lenders in a room', sizes: SMALL, seeds: 1, variant: BACKED, flags: lendingAttack }
]

/** Yields batches without end. Each scenario in turn moves on to the next family and mode. */
export function* planBatches(firstSeed: number, selection: Selection = {}): Generator<Batch, never> {
  const scenarios = SCENARIOS.filter(
    ({ isFixedMix, sizes, variant }) =>
      !(selection.rooms && isFixedMix) &&
      (variant === undefined || variant.family === (selection.family ?? variant.family)) &&
      (selection.nodes === undefined || sizes === (selection.nodes < LARGE[0] ? SMALL : LARGE))
  )
  const variants = FAMILIES.filter(({ name }) => name === (selection.family ?? name)).flatMap(({ name, modes }) =>
    modes.map(mode => ({ family: name, mode }))
  )
  const random = new Random(firstSeed, 0)
  let seed = firstSeed
  for (let lap = 0; ; lap++) {
    for (const [position, scenario] of scenarios.entries()) {
      const nodes = scenario.sizes && (selection.nodes ?? random.between(...scenario.sizes))
      const tolerated = Math.floor(((nodes ?? SMALL[0]) - 1) / 3)
      const flags = {
        ...(scenario.variant ?? variants[(firstSeed + lap + position) % variants.length]),
        ...(nodes === null ? {} : { nodes }),
        ...scenario.flags(random, random.between(1, tolerated))
      }
      yield { scenario: scenario.name, flags, firstSeed: seed, seeds: scenario.seeds }
      seed += scenario.seeds
    }
  }
}

/** The most seeds that a run may use. */
export interface SeedLimits {
  total?: number | undefined
  perScenario?: number | undefined
  /** For all rooms of seven or more nodes together. */
  fromSevenNodes?: number | undefined
  /** For each mode other than its family's default. */
  perOtherMode?: number | undefined
}

/** After this many batches in a row without a seed, the limits have excluded every scenario. */
const MAX_SKIPPED_BATCHES = 1000

/** Shortens or skips the batches that exceed a limit, and ends when no further batch fits. */
export function* limitSeeds(batches: Iterable<Batch>, limits: SeedLimits): Generator<Batch, void> {
  const used = new Map<string, number>()
  let skipped = 0
  for (const batch of batches) {
    const { family, mode, nodes } = batch.flags
    const groups = new Map([
      ['total', limits.total],
      [batch.scenario, limits.perScenario]
    ])
    if (Number(nodes) >= 7) groups.set('from seven nodes', limits.fromSevenNodes)
    if (mode !== FAMILIES.find(({ name }) => name === family)?.modes[0])
      groups.set(`${family}.${mode}`, limits.perOtherMode)
    const seeds = Math.min(
      batch.seeds,
      ...[...groups].map(([group, limit = Infinity]) => limit - (used.get(group) ?? 0))
    )
    for (const group of groups.keys()) used.set(group, (used.get(group) ?? 0) + seeds)
    skipped = seeds === 0 ? skipped + 1 : 0
    if (skipped === MAX_SKIPPED_BATCHES) return
    if (seeds > 0) yield { ...batch, seeds }
  }
}

/** Returns the simulator's arguments for a batch. */
export const simulatorArgs = ({ flags, firstSeed, seeds }: Batch): string[] =>
  Object.entries({ ...flags, seeds, 'seed-start': firstSeed }).flatMap(([name, value]) => [`--${name}`, String(value)])
