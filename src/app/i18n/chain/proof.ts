/** Text for the Proof screen. */
import type { ProvedValue, StepKind } from '#core/proofs/checkProofFile'
import { plural } from '../en.ts'

export type GroupKind =
  | 'sender'
  | 'value'
  | 'branch'
  | 'era'
  | 'block'
  | 'ancestor'
  | 'sets'
  | 'signatures'
  | 'link'
  | 'trust'

export const proofText = {
  heading: 'Proof',
  intro:
    'A proof shows that a room’s validators made a value final, such as a balance. Your browser checks every step, from the value to their signatures and back to the first block, and says who could have forged it.',
  paste: 'Paste a proof file',
  pasteHint: 'Paste the text here, or drop a file anywhere on this page.',
  open: 'Open a file…',
  example: 'Check an example',
  noExample: 'The example could not be loaded. Check your connection, and then reload the page.',
  check: 'Check it',
  head: 'Prove the newest final block',
  byHeight: 'Prove a block by its height',
  proveBlock: 'Prove it',
  byHeightNote:
    'Blocks of any age can be proved. For a very old block, you must be able to reach a node that still stores it, such as an archive node (which keeps every block).',
  noNode: 'When this tab is a node, you can press “see proof” beside a value to open its proof here.',
  asking: 'Requesting the proof…',
  waiting: 'Waiting for the proof, which exists shortly after the block is final. It will appear here by itself.',
  checking: 'Checking…',
  tooLong: 'This input is too large to be a proof file.',
  failed: 'There is no proof to show',
  again: 'Try again',
  another: 'Another proof',
  save: 'Save file',
  copy: 'Copy the file',
  file: 'The proof file',
  holds: 'This proof is valid',
  broken: 'This proof is invalid',
  tampered: (count: number) => (count === 1 ? 'You changed one byte.' : `You changed ${count} bytes.`),
  verdictBad: (step: number, steps: number) =>
    `Verification fails at step ${step} of ${steps}, so the value cannot be trusted.`,
  origin: {
    own: 'It is from the room that you are in.',
    server: 'It is from this site’s room.',
    testnet: 'It is only from your testnet. This browser runs the validators, so it will convince nobody else.',
    other: 'But it is from another network than this site’s room. Anyone can found one and prove anything in it.',
    unknown: 'This page cannot tell whose network it is from. Compare the ID below with one that you trust.',
    unproved: 'This page cannot tell which network it is from, because it does not lead back to the first block.'
  },
  network: (id: string) => `The proof leads back to the first block (genesis) of the network with the ID ${id}`,
  fromCheckpoint: (height: number) =>
    `The proof starts from block #${height}. It assumes that this block is final, but does not prove it.`,
  backing: 'Who stands behind it',
  noName: 'No name is proved for',
  namesNote: 'Anyone can choose any name, so compare the keys. Each person’s key is under You › Node.',
  sharing: {
    heading: 'Show it to someone',
    inPage: 'Save the file and send it. They need no account to open it at',
    command: (file: string) => `npm start -- verify ${file}`,
    inCommand:
      'If they do not trust this site, any other Quorumble site checks the file at #/proof. Or they can put it in a copy of Quorumble’s source code and run this there, with Node.js:',
    network:
      'It prints the network’s ID. Anyone can found a network, so they should compare that ID with one from a member whom they trust.',
    checkpoint: 'It prints the block that the proof starts from. They should confirm it with a member whom they trust.'
  },
  messageNote: 'The proof does not say whether an application accepted the message.',
  value: { proved: 'The proved value', claimed: 'The claimed value' },
  valueSummary: (kind: ProvedValue['kind'], fields: number) =>
    `${plural(fields, 'field')} of ${{ head: 'the block’s header', transaction: 'the transaction', state: 'the chain’s state' }[kind]}`,
  fullHashes: 'Show hashes and keys in full',
  ladder: 'Every step and byte',
  ladderSummary: (steps: number, failed: number | null) =>
    failed === null
      ? `All ${steps} steps pass. Change a byte to see one fail.`
      : `Step ${failed + 1} of ${steps} fails`,
  back: 'Step back',
  next: 'Next step',
  position: (step: number, of: number) => `Step ${step} of ${of}`,
  keys: 'Press the comma key for the previous step and the full stop key for the next.',
  tamper: 'Tamper with a byte',
  tamperHint:
    'Tampering changes one byte of the current step’s input. You can also press a byte of an input to change it.',
  undo: 'Undo',
  bytes: (count: number) => (count === 1 ? '1 byte' : `${count.toLocaleString('en')} bytes`),
  holdsShort: 'valid',
  failsShort: 'invalid',
  gives: 'result',
  steps: (count: number) => (count === 1 ? '1 step' : `${count} steps`),
  group: {
    sender: [
      'The sender’s signature',
      'Only the holder of the sender’s secret key can sign this transaction. Not even all validators together can do that.'
    ],
    value: ['The value', 'The value is hashed to form a leaf of a tree of hashes, called a Merkle tree.'],
    branch: [
      'Up the tree',
      'Each hash is joined to its sibling (the hash beside it in the tree) and hashed again, until only the root hash remains.'
    ],
    era: [
      'Up the era’s tree',
      'Every 256 blocks form a group, called an era. One root hash summarises each era. The chain keeps that hash permanently, so a block of any age can be proved.'
    ],
    block: [
      'The block',
      'A block’s header contains its Merkle roots, and the hash of the header identifies the block.'
    ],
    ancestor: [
      'In the final chain',
      'The chain’s state (its stored data) at a final block includes the hashes of the blocks before it.'
    ],
    sets: [
      'Who may sign',
      'The chain’s state at this block also lists the validators, in another branch of its Merkle tree.'
    ],
    signatures: [
      'Who has signed',
      'Each signature is a validator’s vote to finalise this block, or a later block that builds on it. More than two thirds of the voting weight is required. In an anchored room, so is the server’s vote while it has its seat.'
    ],
    link: [
      'Why these validators are trusted',
      'These validators are trusted because an earlier verified state lists them, because enough trusted validators signed the same block, or because the network’s authority appointed them.'
    ],
    trust: ['Where trust starts', 'The first block (genesis) lists the first validators. Its hash is the network’s ID.']
  } satisfies Record<GroupKind, readonly [string, string]>,
  step: {
    sender: 'Signed by its sender',
    path: 'Position in the tree',
    value: 'Bytes to leaf',
    pair: 'A pair of hashes',
    root: 'Root reached',
    block: 'Header to block hash',
    ancestor: 'Position in the chain',
    descendant: 'Child block',
    signature: 'Signature',
    quorum: 'More than two thirds',
    anchor: 'The authority’s checkpoint',
    link: 'Link to a trusted state',
    checkpoint: 'The trusted starting block',
    genesis: 'Genesis to network ID'
  } satisfies Record<StepKind, string>,
  /** @param below The hash computed by the previous step, one level lower in the tree. */
  pair: (below: string, siblingLeft: boolean) => (siblingLeft ? `hash(sibling, ${below})` : `hash(${below}, sibling)`),
  links: {
    'known-set': 'A state that was already verified lists exactly these validators for this height.',
    third:
      'Validators with at least a third of the already trusted weight have signed. Byzantine validators are assumed to hold less than a third, so at least one signer is honest.',
    anchor: 'The network’s authority appointed these validators.'
  } as Record<string, string>
}
