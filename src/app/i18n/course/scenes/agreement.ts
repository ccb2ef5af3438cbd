/** The sentences of the scenes of part 1. */
import { seconds } from '#app/ui/format'
import { plural } from '../../en'

export const agreementScenes = {
  'double-spending': {
    control: { label: 'Otter’s connection', options: { usual: 'Usual', slow: 'Slow' } },
    opening: (isSlow: boolean) =>
      `Alice pays one coin twice, to Bob through Otter and to Carol through Wren, and both payments race to the other nodes${isSlow ? ', Otter’s slowly' : ''}.`,
    race: (arrivals: readonly (readonly [payee: string, nodes: string])[]) =>
      `The payment ${arrivals
        .flatMap(([payee, nodes]) => (nodes === '' ? [] : `to ${payee} reaches ${nodes} first`))
        .join(', but the one ')}.`,
    firstCounts: 'Each node accepts the payment that came first, and refuses the second because the coin is gone.',
    spentTwice: (bob: number, carol: number) =>
      `Now Bob owns the coin on ${plural(bob, 'node')} and Carol on ${carol}: Alice has spent it twice.`,
    agreed: (nodes: number, payee: string) =>
      `If the nodes agree on one order before they act, all ${nodes} ledgers say that ${payee} owns the coin, and that is consensus.`,
    missed: 'Fern is switched off, so neither payment reaches it.',
    agreedWithout: (nodes: number, payee: string) => `The other ${nodes} nodes agree on an order that pays ${payee}.`,
    caughtUp: (payee: string) => `Fern restarts and downloads the agreed order, so its ledger also says ${payee}.`
  },
  'own-block': {
    control: {
      label: 'A node votes for the best block',
      options: { written: 'Only its own', sound: 'From any proposer' }
    },
    own: 'own block',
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
    opening: 'Wren proposes a block in which it pays itself a thousand times the usual reward.',
    trusted: 'No node checks the balances that Wren’s block claims, so all four vote for it.',
    invalidFinal: 'The block becomes final on all four nodes, so they agree perfectly that Wren keeps the money.',
    checked: 'The others check the block against fixed rules and discard it, so it gets no vote but Wren’s.',
    validVotes: (proposer: string) =>
      `They vote for ${proposer}’s valid block instead, and check the votes too: a vote counts only if its signature is correct.`,
    validFinal: (proposer: string) => `${proposer}’s block becomes final on all four nodes, and Wren’s on none.`
  }
}
