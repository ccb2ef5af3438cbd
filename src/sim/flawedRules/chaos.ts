/**
 * Flawed rules from the original design of the chaos consensus family. In that design, a
 * validator's personality decides whether it considers a block valid, and a validator may reject a
 * block indefinitely.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import { RankedRounds } from '#core/consensus/rankedRounds'
import { equalBytes } from '#core/encoding/bytes'
import { ok } from '#core/result'
import type { WorldState } from '#core/state/worldState'
import { defineFlawedRule } from './flawedRule.ts'
import { useBaseFamily, startTrial } from './trial.ts'
import type { TrialRoom } from './trial.ts'
import type { RoundsArguments } from './flawedRounds.ts'

/** The index of the Byzantine node, which pays itself an inflated block reward. */
const ADVERSARY = 3
/** The reward that the Byzantine node pays itself, a thousand times the real block reward. */
const INFLATED_REWARD = 1_000_000n

/**
 * Returns a consensus implementation in which the adversary executes blocks with an inflated
 * reward. If `trustsClaimedState` is set, the other nodes accept the adversary's resulting state
 * without executing the block.
 */
function roundsWithAdversary(room: TrialRoom, trustsClaimedState: boolean): typeof RankedRounds {
  const base = room.baseFamily
  const adversaryKey = room.signers[ADVERSARY]!.publicKey
  const greedyFamily = {
    ...base,
    payouts: (parent: WorldState, proposer: Uint8Array, fees: bigint, treasury: bigint) =>
      equalBytes(proposer, adversaryKey)
        ? [{ to: proposer, amount: INFLATED_REWARD + fees }]
        : base.payouts(parent, proposer, fees, treasury)
  }
  const claimedStates = new Map<string, WorldState>()
  return class extends RankedRounds {
    readonly #isAdversary: boolean

    constructor(...args: RoundsArguments) {
      const [tree, options] = args
      const isAdversary = equalBytes(options.self, adversaryKey)
      if (isAdversary) Object.assign(tree.rules, { familyOf: () => greedyFamily, executions: undefined })
      else if (trustsClaimedState)
        Object.assign(tree.rules, {
          executions: {
            get: (hash: string) => (claimedStates.has(hash) ? ok(claimedStates.get(hash)!) : undefined),
            set: () => undefined,
            made: () => undefined
          }
        })
      super(...args)
      this.#isAdversary = isAdversary
    }

    override noteBlock(entry: BlockEntry): void {
      if (this.#isAdversary && entry.state !== null) claimedStates.set(entry.hash, entry.state)
      super.noteBlock(entry)
    }
  }
}

export const approvesInvalid = defineFlawedRule({
  id: 'personality-approves-invalid',
  family: 'chaos',
  flawedRule:
    'Validity has no fixed rules: a personality may approve an invalid block, and nodes trust the result that the block claims.',
  soundRule: 'Every node rejects an invalid block. A personality can only delay a vote (R8).',
  symptom:
    'One of four nodes pays itself a thousand times the block reward. The others approve its blocks, and the blocks become final.',
  storedSeed: 1,
  shipped: { chaos: 1, midnight: 1, spacetime: 1, vision: 1 },
  measures: {
    invalid: { label: 'invalid blocks finalised in 60 s', unit: '', expected: '> 0' },
    heights: { label: 'final blocks', unit: '' }
  },
  run(isSound, seed, platform) {
    const trial = startTrial(
      { seed, nodes: 4, family: useBaseFamily, rounds: room => roundsWithAdversary(room, !isSound) },
      platform
    ).runUntil(60_000)
    const invalid = trial.chain().filter(({ proposer, node }) => proposer === ADVERSARY && node !== ADVERSARY).length
    return trial.result({ invalid, heights: trial.topHeight() }, 'S4')
  },
  failed: ({ invalid }) => invalid > 0
})

// ---------------------------------------------------------------------------------- unlimited veto

/** The index of the proposer whose blocks the two `VETOING` nodes dislike. */
const DISLIKED = 3
const VETOING: readonly number[] = [0, 1]
/**
 * The longest time, in slots, by which a validator may delay its vote for a block that it dislikes
 * (R8).
 */
const MAX_TASTE_SLOTS = 7

/** Rounds in which a node never votes for a block that it dislikes. */
class VetoRounds extends RankedRounds {
  protected override tasteOf(entry: BlockEntry): number {
    return super.tasteOf(entry) > 0 ? Infinity : 0
  }
}

export const unlimitedVeto = defineFlawedRule({
  id: 'veto-for-ever',
  family: 'chaos',
  flawedRule: 'A personality may reject a valid block indefinitely.',
  soundRule: 'A dislike delays a vote by at most seven slots, and by less while finality lags (R8).',
  symptom:
    'Two of four nodes never vote for one proposer’s blocks, and the other two will not vote for a lower-ranked block. No block gets a quorum, so the chain halts permanently.',
  // The lesson shows the first round, so the disliked proposer must be ranked first in it.
  storedSeed: 8,
  shipped: { chaos: 6, midnight: 6, spacetime: 6, vision: 6 },
  measures: {
    heights: { label: 'final blocks in 90 s', unit: '' },
    silent: { label: 'time since the last final block', unit: 's', expected: 'until the end of the run' }
  },
  run(isSound, seed, platform) {
    let room: TrialRoom | null = null
    const trial = startTrial(
      {
        seed,
        nodes: 4,
        family: (_config, _genesis, trialRoom) => {
          room = trialRoom
          return trialRoom.baseFamily
        },
        ...(isSound ? {} : { rounds: () => VetoRounds }),
        mutant: {
          taste: (node, header) =>
            VETOING.includes(node) && room?.indexOf(header.proposer) === DISLIKED ? MAX_TASTE_SLOTS : 0
        }
      },
      platform
    ).runUntil(90_000)
    return trial.result({ heights: trial.topHeight(), silent: trial.stalledSeconds() })
  },
  failed: ({ silent }) => silent > 40
})
