/** Text for the Proof screen. */
import type { StepKind } from '../../core/proofs/checkProofFile'
import { isolate } from '../../core/text/direction'

export type GroupKind = 'value' | 'branch' | 'era' | 'block' | 'ancestor' | 'sets' | 'signatures' | 'link' | 'trust'

export const proofText = {
  heading: 'Proof',
  intro:
    'A proof shows that a value, such as a balance, really is on the chain. Open a proof file, and this page verifies each step: from the value to the validators’ signatures, and from those to the first block. The check runs in your browser, without a server.',
  paste: 'Paste a proof file',
  pasteHint: 'Paste the text here, or drop a file anywhere on this page.',
  open: 'Open a file…',
  check: 'Check it',
  head: 'Prove the newest final block',
  byHeight: 'Prove a block by its height',
  proveBlock: 'Prove it',
  byHeightNote:
    'Blocks of any age can be proved. For a very old block, you must be able to reach a node that still stores it, such as an archive node (which keeps every block).',
  noNode: 'When this tab is a node, you can press “check” beside a value to open its proof here.',
  asking: 'Requesting the proof…',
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
  /** @param height The height of the block whose state the proof refers to. */
  verdict: (what: string, height: number, steps: number) =>
    `${what} as of final block #${height}. All ${steps} verification steps passed.`,
  verdictBad: (step: number, steps: number) =>
    `Verification fails at step ${step} of ${steps}, so the value cannot be trusted.`,
  ownNetwork: 'The proof leads back to the first block (genesis) of your network.',
  otherNetwork: (id: string) =>
    `The proof leads back to the first block (genesis) of network ${id}. Check that this is the network you expect.`,
  fromCheckpoint: (height: number) =>
    `The proof starts from block #${height}. It assumes that this block is final, but does not prove it.`,
  what: {
    transaction: 'This transaction is in the final chain',
    head: 'This block is final',
    block: (height: number) => `Block #${height} is in the final chain`,
    state: (path: string) => `${path} has the value shown below`
  },
  value: 'What is proved',
  agentBalance: (name: string | null, amount: string) => `${isolate(name ?? 'This agent')} has ${amount}`,
  ladder: 'From the value to the first block',
  back: 'Step back',
  next: 'Next step',
  position: (step: number, of: number) => `Step ${step} of ${of}`,
  keys: 'Press the comma key for the previous step and the full stop key for the next',
  tamper: 'Tamper with a byte',
  tamperHint: 'This changes one byte of this step’s input. You can also press any byte below to change it.',
  undo: 'Undo',
  bytes: (count: number) => (count === 1 ? '1 byte' : `${count.toLocaleString('en')} bytes`),
  holdsShort: 'valid',
  failsShort: 'invalid',
  gives: 'result',
  steps: (count: number) => (count === 1 ? '1 step' : `${count} steps`),
  group: {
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
      'The root hash is stored in a block’s header, and the hash of that header identifies the block.'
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
      'Each signature is a validator’s vote for this exact block. More than two thirds of the votes are required.'
    ],
    link: [
      'Why these validators are trusted',
      'These validators are trusted for one of two reasons. Either an earlier verified state lists them, or enough validators that were already trusted have signed the same block.'
    ],
    trust: ['Where trust starts', 'The first block (genesis) lists the first validators. Its hash is the network’s ID.']
  } satisfies Record<GroupKind, readonly [string, string]>,
  step: {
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
      'At least a third of the already trusted validators have signed. Fewer than a third are assumed to cheat, so at least one signer is honest.',
    anchor: 'The network’s authority appointed these validators.'
  } as Record<string, string>
}
