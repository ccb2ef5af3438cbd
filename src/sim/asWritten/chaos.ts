/**
 * Flawed rules from the original chaos design, in which personalities decide whether a block is
 * valid and may reject it indefinitely.
 */
import type { BlockEntry } from '../../core/chain/blockTree'
import { RankedRounds } from '../../core/consensus/rankedRounds'
import { equalBytes } from '../../core/bytes'
import { ok } from '../../core/result'
import type { WorldState } from '../../core/state/worldState'
import { asWritten } from './asWritten'
import { onStage, openLab } from './lab'
import type { Room } from './lab'
import type { RoundsArguments } from './rules'

/** The Byzantine node, which overpays itself. */
const CHEAT = 3
/** A thousand times the real block reward. */
const LOOT = 1_000_000n

/**
 * Returns rounds in which the adversary executes blocks with an inflated reward. If
 * `trustsClaimedState` is set, the other nodes accept the adversary's resulting state without
 * executing the block.
 */
function withCheat(room: Room, believed: boolean): typeof RankedRounds {
  const own = room.stage
  const cheat = room.signers[CHEAT]!.publicKey
  const greedy = {
    ...own,
    payouts: (parent: WorldState, proposer: Uint8Array, fees: bigint, treasury: bigint) =>
      equalBytes(proposer, cheat) ? [{ to: proposer, amount: LOOT + fees }] : own.payouts(parent, proposer, fees, treasury)
  }
  const told = new Map<string, WorldState>()
  return class extends RankedRounds {
    readonly #cheats: boolean

    constructor(...args: RoundsArguments) {
      const [tree, options] = args
      const cheats = equalBytes(options.self, cheat)
      if (cheats) Object.assign(tree.rules, { familyOf: () => greedy, executions: undefined })
      else if (believed)
        Object.assign(tree.rules, {
          executions: { get: (hash: string) => (told.has(hash) ? ok(told.get(hash)!) : undefined), set: () => undefined, made: () => undefined }
        })
      super(...args)
      this.#cheats = cheats
    }

    override noteBlock(entry: BlockEntry): void {
      if (this.#cheats && entry.state !== null) told.set(entry.hash, entry.state)
      super.noteBlock(entry)
    }
  }
}

export const approvesInvalid = asWritten({
  id: 'personality-approves-invalid',
  family: 'chaos',
  seedRule: 'Validity has no fixed rules: a personality may approve an invalid block, and nodes trust the result that the block claims.',
  soundRule: 'Every node rejects an invalid block. A personality can only delay a vote (R8).',
  seen: 'One of four nodes pays itself a thousand times the block reward. The others approve its blocks, and the blocks become final.',
  storedSeed: 1,
  shipped: { chaos: 1, midnight: 1, spacetime: 1, vision: 1 },
  measures: {
    invalid: { label: 'invalid blocks finalised in 60 s', unit: '', expected: '> 0' },
    heights: { label: 'final blocks', unit: '' }
  },
  run(soundRule, seed, platform) {
    const lab = openLab({ seed, nodes: 4, family: onStage, rounds: room => withCheat(room, !soundRule) }, platform).runUntil(60_000)
    const invalid = lab.chain().filter(({ proposer, node }) => proposer === CHEAT && node !== CHEAT).length
    return { figures: { invalid, heights: lab.topHeight() }, violation: lab.violation('S4') ?? lab.violation() }
  },
  failed: ({ invalid }) => invalid > 0
})

// ---------------------------------------------------------------------------------- unlimited veto

/** The disliked proposer, and the two nodes that dislike it. */
const DISLIKED = 3
const SULKING: readonly number[] = [0, 1]
/** The longest delay that R8 allows. */
const LONGEST_TASTE = 7

/** Rounds in which a node never votes for a block that it dislikes. */
class VetoRounds extends RankedRounds {
  protected override tasteOf(entry: BlockEntry): number {
    return super.tasteOf(entry) > 0 ? Infinity : 0
  }
}

export const vetoForEver = asWritten({
  id: 'veto-for-ever',
  family: 'chaos',
  seedRule: 'A personality may reject a valid block indefinitely.',
  soundRule: 'A dislike delays a vote by at most seven slots, and by less while finality lags (R8).',
  seen: 'Two of four nodes never vote for one proposer’s blocks, and the other two will not vote for a lower-ranked block. No block gets a quorum, so the chain halts permanently.',
  storedSeed: 6,
  shipped: { chaos: 6, midnight: 6, spacetime: 6, vision: 6 },
  measures: {
    heights: { label: 'final blocks in 90 s', unit: '' },
    silent: { label: 'time since the last final block', unit: 's', expected: 'until the end of the run' }
  },
  run(soundRule, seed, platform) {
    let room: Room | null = null
    const lab = openLab(
      {
        seed,
        nodes: 4,
        family: (_config, _genesis, people) => {
          room = people
          return people.stage
        },
        ...(soundRule ? {} : { rounds: () => VetoRounds }),
        mutant: { taste: (node, header) => (SULKING.includes(node) && room?.indexOf(header.proposer) === DISLIKED ? LONGEST_TASTE : 0) }
      },
      platform
    ).runUntil(90_000)
    return { figures: { heights: lab.topHeight(), silent: lab.silentSeconds() }, violation: lab.violation() }
  },
  failed: ({ silent }) => silent > 40
})
