/**
 * Rebuilds a checkpoint that a recorded authority signed. The recording holds only the hash of the
 * effect that published it, so this signs the likely checkpoints until one has that hash.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { withAnchorSeat } from '#core/consensus/anchor'
import { seatLimit } from '#core/consensus/committee'
import { signTransaction } from '#core/crypto/signing'
import { MAX_VALIDATORS } from '#core/limits'
import { CheckpointPayload } from '#core/schema'
import type { Transaction, ValidatorEntry } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { NodeContext } from '#node/base/nodeContext'
import { weighValidators } from '#node/chain/composeCheckpoint'
import { hasEffect } from './recordedStep.ts'
import type { RecordedEffects } from './recordedStep.ts'

/** A group of agents (hex keys) that the authority may have left out of the new validator set. */
export type Omission = (agent: string) => boolean

/** The block of a checkpoint, and the size of its validator set. */
export interface Outline {
  block: BlockEntry
  size: number
}

/** Finds the checkpoint that took effect, by the event that reported it. */
export function findOutline({ tree }: NodeContext, recorded: RecordedEffects): Outline | null {
  const blocks = [tree.final]
  for (let height = tree.final.height + 1; tree.at(height).length > 0; height++) blocks.push(...tree.at(height))
  for (const block of blocks) {
    const size = reportedSize(block, recorded)
    if (size !== null) return { block, size }
  }
  return null
}

function reportedSize({ height, hash }: BlockEntry, recorded: RecordedEffects): number | null {
  for (let validators = 1; validators <= MAX_VALIDATORS; validators++) {
    const event = { kind: 'anchored', height, hash, validators } as const
    const forms = [event, { ...event, isAnchorBack: true } as const]
    if (forms.some(form => hasEffect(recorded, { type: 'event', event: form }))) return validators
  }
  return null
}

export const publishes = (recorded: RecordedEffects, checkpoint: Transaction): boolean =>
  hasEffect(recorded, { type: 'publish', topic: 'tx', message: { kind: 'transaction', value: checkpoint } })

/** @returns the checkpoint that was published, or null if no combination of the omissions yields it */
export function findCheckpoint(
  context: NodeContext,
  { block, size }: Outline,
  omissions: readonly Omission[],
  recorded: RecordedEffects
): Transaction | null {
  const { networkId, publicKey, signer, tree } = context
  const nonce = tree.stateOf(block)?.agent(publicKey)?.nonce
  if (nonce === undefined) return null
  for (const agents of likelyAgents(context, omissions))
    for (const validators of validatorSets(context, block, agents)) {
      if (validators.length !== size) continue
      const payload = encode(CheckpointPayload, { height: block.height, hash: block.hashBytes, validators })
      const unsigned = { kind: TX_CHECKPOINT, sender: publicKey, nonce, fee: 0n, payload }
      const checkpoint = signTransaction(networkId, unsigned, signer)
      if (publishes(recorded, checkpoint)) return checkpoint
    }
  return null
}

/** Yields the agents that were present under every possible timeout, less every combination of the omissions. */
function* likelyAgents(context: NodeContext, omissions: readonly Omission[]): Generator<string[]> {
  const since = context.presentSince(context.now)
  const present = context.recentlySeen.filter(agent => context.isPresent(agent, since))
  const lastHeard = new Set(present.map(agent => Math.max(since, context.lastSeen.get(agent))))
  for (const cutoff of [since, ...lastHeard])
    yield* omitting(
      present.filter(agent => context.isPresent(agent, cutoff)),
      omissions
    )
}

function omitting(agents: string[], [omits, ...others]: readonly Omission[]): string[][] {
  if (omits === undefined) return [agents]
  const kept = agents.filter(agent => !omits(agent))
  const choices = kept.length < agents.length ? [agents, kept] : [agents]
  return choices.flatMap(choice => omitting(choice, others))
}

/** Returns the sets that these agents can form: by themselves, with a seat for the authority, and the authority alone. */
function validatorSets(context: NodeContext, { height, state }: BlockEntry, agents: string[]): ValidatorEntry[][] {
  const { named, self } = weighValidators(context, { height, state: state! }, agents)
  return [named, [...withAnchorSeat(named, self, seatLimit(context.genesis))], [self]]
}
