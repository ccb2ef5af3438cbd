/** Derives from a scenario what each instance starts a run with. */
import { clientsOf, faultsAllowed, type Scenario } from '#shared/workbench/workbench'
import { Random } from '#sim/engine/random'
import type { RunSetup } from './guest.ts'
import { hashPair } from './network.ts'
import type { Protocol } from './protocol.ts'

/** The first letter of the values that each twin proposes. Node 0 uses "a", node 1 "b", and so on. */
const TWIN_LETTERS = 'xyzw'
/** With a secret, an instance counts its values from a number in this range. */
const FIRST_COUNT = { min: 100, max: 8000 }

/** The chance, in permille, that the twins of a run begin as exact copies. */
const COPY_CHANCE = 350
/** Every instance of such a run then skips up to this many values, so that the twins' later values differ. */
const MAX_SKIPPED = 900

export interface Setup {
  guest: RunSetup
  /** The number before each client's first value. */
  clientCounts: number[]
  /** A value that a Byzantine node has from a client, and can put in the place of any other. */
  ownValue: string
}

export function setupOf({ settings, conditions }: Protocol, scenario: Scenario, isRecorded: boolean): Setup {
  const { nodes, goal } = settings
  const { seed, twins, faults, secret } = scenario
  const random = new Random(secret ?? seed, 2)
  const firstCount = (): number => (secret === undefined ? 0 : random.between(FIRST_COUNT.min, FIRST_COUNT.max))
  const letterOf = (id: number): string => String.fromCharCode(97 + id)
  const clientCounts = Array.from({ length: clientsOf(settings) }, firstCount)
  const ownValue = secret === undefined ? 'x0' : `${letterOf(twins[0] ?? 0)}${firstCount()}`
  const instances = [...Array.from({ length: nodes }, (_, id) => id), ...twins].map(
    (id, index): RunSetup['instances'][number] => {
      const fault = faults.filter(each => each.kind === 'mutate').find(({ from }) => from.includes(index))
      const condition = conditions.findIndex(each => each.line === fault?.line && each.index === fault.index) + 1
      return {
        id,
        isByzantine: twins.includes(id),
        // A letter of its own would tell everyone, and the twin itself, that it is Byzantine.
        letter: index < nodes || secret !== undefined ? letterOf(id) : TWIN_LETTERS[index - nodes]!,
        count: firstCount(),
        skipped: 0,
        // By comparing these numbers with those of the others, a twin could work out that it is one.
        random: (secret === undefined || twins.length === 0 ? hashPair(seed, index) : random.uint32()) | 0,
        keys: [{ random: random.uint32() | 0 }, { random: random.uint32() | 0 }],
        mutation: fault === undefined ? null : { condition, at: fault.at, until: fault.until }
      }
    }
  )
  // Some twins begin as exact copies, so that nobody can tell them apart by a random number or an early value.
  if (secret !== undefined && twins.length > 0 && random.chance(COPY_CHANCE))
    instances.forEach((instance, index) => {
      const { count, random: state } = instances[instance.id]!
      Object.assign(instance, { skipped: 1 + random.below(MAX_SKIPPED) }, index >= nodes && { count, random: state })
    })
  const guest = {
    n: nodes,
    f: faultsAllowed(settings),
    goal,
    receivers: nodes + clientCounts.length,
    isRecorded,
    random: hashPair(seed, -1) | 0,
    instances
  }
  return { guest, clientCounts, ownValue }
}
