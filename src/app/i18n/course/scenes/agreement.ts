/** The sentences of the scenes of part 1. */
import { seconds } from '../../../ui/format'
import { plural } from '../../en'

export const agreementScenes = {
  'double-spending': {
    control: { label: 'Otter’s connection', options: { usual: 'Usual', slow: 'Slow' } },
    bob: 'Bob',
    carol: 'Carol',
    owns: 'owns it',
    ownedByAlice: 'Alice owns it',
    opening: (isSlow: boolean) =>
      `Alice pays one coin twice, to Bob through Otter and to Carol through Wren, and both payments race to the other nodes${isSlow ? ', Otter’s slowly' : ''}.`,
    race: (arrivals: readonly (readonly [payee: string, nodes: string])[]) =>
      `The payment ${arrivals
        .flatMap(([payee, nodes]) => (nodes === '' ? [] : `to ${payee} reaches ${nodes} first`))
        .join(', but the one ')}.`,
    spentTwice: (bob: number, carol: number) =>
      `If the first to arrive counted, Bob would own the coin on ${plural(bob, 'node')} and Carol on ${carol}: Alice would have spent it twice.`,
    rank: (place: number) => `is rank ${place}`,
    lottery: (bob: number, carol: number) =>
      `So instead a lottery, which every node can compute, ranks the blocks: Bob’s is number ${bob}, and Carol’s number ${carol}.`,
    vote: (votes: number, payee: string, isLate: boolean) =>
      `${isLate ? 'Bob’s block misses a deadline, so ' : 'All '}${votes} nodes vote for ${payee}’s, and each collects the votes beside its name, where 4 are enough.`,
    agreed: (nodes: number, payee: string) =>
      `That block becomes final, which means permanent, and all ${nodes} ledgers say that ${payee} owns the coin.`,
    missed: 'Fern is switched off, so neither payment reaches it.',
    agreedWithout: (nodes: number, payee: string) => `The other ${nodes} nodes agree on the block that pays ${payee}.`,
    caughtUp: (at: number, payee: string) =>
      `Fern restarts and downloads the agreed blocks, so at ${seconds(at, 1)} its ledger also says ${payee}.`
  },
  'own-block': {
    control: {
      label: 'A node votes for the best block',
      options: { written: 'Only its own', sound: 'From any proposer' }
    },
    opening: (quorum: number) =>
      `Four nodes each propose a block, a lottery ranks them from 1 to 4, and ${quorum} votes for the same block make it final.`,
    best: (proposer: string) => `${proposer}’s block is ranked first, and it reaches every node.`,
    loneVote: (voter: string, quorum: number) =>
      `Only ${voter} votes for it, because the others did not build it, so no node gets the ${quorum} votes that it needs.`,
    votes: (votes: number) => `Each node checks the block for itself, and all ${votes} vote for this same block.`,
    halted: (at: number) =>
      `After ${seconds(at, 0)}, no two nodes have finalised different blocks, which is safety, but nothing is final at all, so there is no liveness.`,
    agreed: (more: number) =>
      `All nodes finalise the same block, which is safety, and ${more} more blocks follow it, which is liveness.`
  },
  validity: {
    control: {
      label: 'Before they vote, the nodes',
      options: { written: 'Trust the block', sound: 'Check the block' }
    },
    inflated: '×1000',
    opening: 'Wren proposes a block in which it pays itself a thousand times the usual reward.',
    best: 'The lottery ranks Wren’s block first, and it reaches every node.',
    trusted: 'No node checks the balances that the block claims, so all four vote for it.',
    invalidFinal: 'The block becomes final on all four nodes, so they agree perfectly that Wren keeps the money.',
    checked: 'The others check the block against fixed rules and discard it, so it gets no vote but Wren’s.',
    validVotes: (proposer: string) =>
      `They vote for ${proposer}’s valid block instead, and check the votes too: a vote counts only if its signature is correct.`,
    validFinal: (proposer: string) => `${proposer}’s block becomes final on all four nodes, and Wren’s on none.`
  }
}
