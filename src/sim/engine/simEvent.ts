/** The events on a simulation's queue, and what the parts that schedule them see of the run. */
import type { VoteOutcome, VoteRow } from '#core/consensus/voteGuard'
import type { Effect, Input, Intent } from '#node/base/messages'
import type { Feed } from '#node/ports'
import type { Crowd } from '../adversaries/crowd.ts'
import type { Interrupt } from '../faults/faultInjector.ts'
import type { Scenario } from './scenario.ts'
import type { SimLinks } from './simLinks.ts'
import type { SimNetwork } from './simNetwork.ts'
import type { SimNode } from './simNode.ts'
import type { Delivery } from './simTransport.ts'

export type SimEvent =
  | { kind: 'tick'; node: number; life: number }
  | Delivery
  | { kind: 'stored'; node: number; life: number; row: VoteRow; outcome: VoteOutcome; number: number; doneAt: number }
  | { kind: 'opened'; node: number; life: number; effect: Extract<Effect, { type: 'store' }> }
  | { kind: 'links'; node: number; life: number }
  | { kind: 'follow'; node: number; life: number; feed: Feed | null }
  | { kind: 'visibility'; node: number; life: number; isHidden: boolean }
  | {
      kind: 'disk'
      node: number
      life: number
      input: Extract<Input, { type: 'chunks' | 'chunksKept' | 'finalBlock' }>
    }
  | { kind: 'restart'; node: number; life: number }
  | { kind: 'thaw'; node: number }
  | { kind: 'interrupt'; fault: Interrupt }
  | { kind: 'crowd'; crowd: Crowd; node: number; until: number }
  | { kind: 'begin' | 'end'; fault: number }
  | { kind: 'transfer' | 'social' | 'user' | 'look' }

export interface SimHost {
  /** The virtual time, in ms since 1970. */
  readonly now: number
  readonly nodes: SimNode[]
  readonly scenario: Scenario
  readonly network: SimNetwork
  readonly links: SimLinks
  give(index: number, input: { type: 'submit'; intent: Intent }): void
}

/**
 * Passes an input to a node and performs its effects.
 * @param word a number that represents the input in the event log's hash, in addition to its type
 */
export type PassInput = (node: SimNode, input: Input, word: number) => void
