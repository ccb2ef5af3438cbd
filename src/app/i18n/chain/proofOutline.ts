/** Text for the plain-words outline of a proof, and for the terms that the Proof screen uses. */
import { plural } from '../en.ts'

const siblings = (count: number) => plural(count, 'other hash', 'other hashes')

export const outlineText = {
  heading: 'How it was checked',
  titles: {
    sender: 'Sender’s signature',
    transaction: 'Merkle proof of the transaction',
    state: 'Merkle proof',
    names: 'Names',
    header: 'Block',
    votes: 'Votes',
    validators: 'Validators',
    trust: 'Starting point'
  },
  sender: 'The sender’s key signed this transaction, so nobody else can have made it up.',
  /** @param block the block's height, such as `#12` */
  transaction: (hashes: number, root: string, block: string) =>
    `Hashing the transaction with ${siblings(hashes)} gives ${root}, the transaction root in block ${block}.`,
  state: (isBlockHash: boolean, hashes: number, root: string) =>
    `Hashing ${isBlockHash ? 'that block’s hash' : 'the value'} with ${siblings(hashes)} gives ${root}, the state root in the block below.`,
  names: (records: number) => `The same state root covers ${plural(records, 'record')} with a key and its name.`,
  /** @param signed the later block that the validators signed, or null if they signed this one */
  header: (height: number, hash: string, signed: string | null) =>
    `The header of block #${height} hashes to ${hash}, the block’s ID.${signed === null ? '' : ` Block ${signed} builds on it.`}`,
  votes: (signers: number, weight: string) =>
    `${plural(signers, 'validator')} signed a vote to finalise that block, with more than two thirds of the voting weight (${weight}).`,
  validators: (earlierBlocks: number) =>
    `Their right to sign is traced back through ${plural(earlierBlocks, 'earlier final block')} to the starting point.`,
  /** Why the validators are trusted if no block lies between them and the starting point. */
  directLinks: {
    'known-set': 'The starting point lists exactly these validators for this height.',
    third:
      'The signers hold at least a third of the weight in a set that the starting point lists, so one is honest unless a third of that set cheats.',
    anchor: 'The network’s authority appointed these validators.'
  } as Record<string, string>,
  genesis: (network: string) =>
    `The first block (genesis) lists the first validators. It hashes to ${network}, the network’s ID.`,
  checkpoint: (height: number, hash: string) =>
    `Block #${height}, with the hash ${hash}, is a checkpoint: it is trusted, not proved.`,
  failed: (step: number, reason: string) => `Step ${step} fails: ${reason}.`,
  terms: {
    heading: 'What a proof relies on',
    entries: [
      [
        'Merkle proof',
        'A block’s header holds the root of a Merkle tree, a tree of hashes over many values. The few hashes beside the path from one value to the root show that the value is in the tree.'
      ],
      [
        'Light client',
        'A program that checks such proofs and the validators’ signatures instead of executing blocks, as this page does. It trusts its starting point, the room’s authority, and that Byzantine validators hold less than a third of the voting weight in every set that it relies on, unless the server anchors that set. Often the server is the only validator.'
      ]
    ],
    lesson: 'Lesson: light clients'
  }
}
