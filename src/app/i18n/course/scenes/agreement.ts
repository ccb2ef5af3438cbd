/** The sentences of the scenes of part 1. */
import { seconds } from '#app/i18n/format'
import { plural } from '../../en.ts'

export const agreementScenes = {
  'double-spending': {
    control: { label: 'Otter’s connection', options: { usual: 'Usual', slow: 'Slow' } },
    opening: (isSlow: boolean) =>
      `Alice pays one coin twice, to Bob through Otter and to Carol through Wren, and both payments race to the other nodes${isSlow ? ', Otter’s slowly' : ''}.`,
    race: (arrivals: readonly (readonly [payee: string, nodes: string])[]) =>
      `The payment ${arrivals
        .flatMap(([payee, nodes]) => (nodes === '' ? [] : `to ${payee} reaches ${nodes} first`))
        .join(', but the one ')}.`,
    spentTwice: (bob: number, carol: number) =>
      `Each node accepts only the first, so Bob owns the coin on ${plural(bob, 'node')} and Carol on ${carol}: Alice has spent it twice.`,
    proposed: (proposer: string, payee: string) =>
      `Start again, but let the nodes agree before they act: ${proposer} proposes a block that carries the payment to ${payee}.`,
    voted: (quorum: number) =>
      `The nodes vote for the block, which has a seat for each of the ${quorum} votes that it needs.`,
    final: 'With every seat filled, the block becomes final, which means that it will never be undone.',
    applied: (nodes: number, payee: string) =>
      `Every node applies the final block, so all ${nodes} ledgers say that ${payee} owns the coin, and that is consensus.`,
    missed: 'Fern is switched off, so neither payment reaches it.',
    agreedWithout: (nodes: number, payee: string) => `The other ${nodes} nodes finalise a block that pays ${payee}.`,
    caughtUp: (payee: string) => `Fern restarts and downloads the final block, so its ledger also says ${payee}.`
  },
  'own-block': {
    control: {
      label: 'A node may vote for',
      options: { written: 'Own block only', sound: 'Any valid block' }
    },
    own: 'own block',
    opening: (quorum: number) =>
      `Four nodes each propose a block, a lottery ranks them from 1 to 4, and ${quorum} votes for the same block make it final.`,
    best: (proposer: string) => `${proposer}’s block is ranked first, and it reaches every node.`,
    loneVote: (voter: string, quorum: number) =>
      `Only ${voter} votes for it, because the others did not build it, so no node gets the ${quorum} votes that it needs.`,
    newRule: (proposer: string) =>
      `Now a node votes for the best-ranked block whoever built it, so each checks ${proposer}’s block for itself.`,
    votes: (votes: number) => `The block is valid, so all ${votes} vote for this same block.`,
    halted: (at: number) =>
      `After ${seconds(at, 0)}, no two nodes have finalised different blocks, which is safety, but nothing is final at all, so there is no liveness.`,
    agreed: (more: number) =>
      `All nodes finalise the same block, which is safety, and ${more} more blocks follow it, which is liveness.`,
    summary: (isFinal: boolean) =>
      isFinal
        ? 'Nodes that vote for each other’s blocks do.'
        : 'Nodes that vote only for their own blocks never reach a quorum.',
    slowProposals: (blocks: number) => `Proposals are slow, so the four nodes vote for ${blocks} different blocks.`,
    firstCount: (node: string, votes: number, proposer: string) =>
      `${node} adds up ${votes} votes, although they are for different blocks, and finalises its own choice, ${proposer}’s block.`,
    secondCount: (node: string, votes: number, proposer: string) =>
      `${node} also adds up ${votes} votes, but finalises ${proposer}’s block, so two conflicting blocks are final.`
  },
  validity: {
    control: {
      label: 'Before they vote, the nodes',
      options: { written: 'Trust the block', sound: 'Check the block' }
    },
    opening: 'Wren proposes a block in which it pays itself a thousand times the usual reward.',
    trusted: 'No node checks the balances that Wren’s block claims, so all four vote for it.',
    invalidFinal: 'The block becomes final on all four nodes, so they agree perfectly that Wren keeps the money.',
    checked: 'Now the others check Wren’s block against fixed rules and discard it, so it gets no vote but Wren’s.',
    validVotes: (proposer: string) => `They vote for ${proposer}’s valid block instead.`,
    validFinal: (proposer: string) => `${proposer}’s block becomes final on all four nodes, and Wren’s on none.`,
    summary: (checks: boolean) =>
      checks ? 'Nodes that check it first reject it.' : 'Nodes that trust an invalid block make it final.',
    damaged: 'Wren is offline, so Moth needs the votes of both Otter and Fern, but Fern’s is damaged on its way.',
    discarded: (votes: number) =>
      `The signature does not match, so Moth discards that vote, and is left waiting with ${votes} votes.`,
    replaced: (ms: number) =>
      `About ${seconds(ms, 0)} later, Moth has a valid copy from its peers, and finalises the same block as they do.`
  }
}
