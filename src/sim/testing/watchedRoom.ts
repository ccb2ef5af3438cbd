/** A simulated room with a small committee, which records what each node receives and sends. */
import type { Effect, Input } from '#node/base/messages'
import type { Scenario } from '../engine/scenario.ts'
import { defaultRoom, range } from './defaultRoom.ts'

export interface Step {
  at: number
  input: Input
  effects: readonly Effect[]
}

/** The kinds of the messages that a node received in these steps. */
export const received = (steps: readonly Step[]): string[] =>
  steps.flatMap(({ input }) =>
    'from' in input ? ['message' in input ? `${input.type} ${input.message.kind}` : 'reply'] : []
  )

/** The kinds of the messages that a node published or requested in these steps. */
export const sent = (steps: readonly Step[]): string[] =>
  steps.flatMap(({ effects }) =>
    effects.flatMap(effect => (effect.type === 'publish' || effect.type === 'request' ? [effect.message.kind] : []))
  )

/** The modes that a node asked its network for in these steps. */
export const switches = (steps: readonly Step[]): ('follow' | 'gossip')[] =>
  steps.flatMap(({ effects }) =>
    effects.flatMap(effect => (effect.type === 'follow' ? ([effect.feed === null ? 'gossip' : 'follow'] as const) : []))
  )

export function watchedRoom(nodes: number, changes: Partial<Scenario> = {}) {
  const room = defaultRoom(nodes, { committeeSize: 4, ...changes })
  const { core, sim } = room
  const visitors = range(1, nodes - 1)
  return {
    ...room,
    visitors,
    followers: (): number[] => visitors.filter(node => sim.nodes[node]!.online && core(node).isFollowing),
    /** The visitors in the validator set of the server's current round. */
    seated: (): number[] => visitors.filter(node => core(node).rounds.isValidator(core(0).rounds.round)),
    /** Returns a list that grows with each input of this node until it restarts. */
    watch(node: number): Step[] {
      const steps: Step[] = []
      const watched = core(node)
      const handle = watched.handle.bind(watched)
      watched.handle = (input, now) => {
        const effects = handle(input, now)
        steps.push({ at: sim.now, input, effects })
        return effects
      }
      return steps
    }
  }
}
