/** Text for the picture of one block with its voters, the check of its certificate and the slider. */
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'

const possessive = (name: string | null) => (name === null ? 'Your' : `${isolate(name)}’s`)

export const votesText = {
  label: 'The chosen block',
  /** `name` is null for the user's own block. */
  headline: {
    final: (name: string | null, height: number) => `${possessive(name)} block #${height} is final.`,
    notarised: (name: string | null) => `${possessive(name)} block is accepted (notarised), but not yet final.`,
    proposed: (name: string | null) => `${possessive(name)} block has no quorum yet.`,
    tentative: (name: string | null) => `${possessive(name)} block was built without a quorum.`,
    stale: (name: string | null) => `${possessive(name)} block lost to a competing branch.`
  },
  age: (age: string) => `Proposed ${age} ago.`,
  soleVoter: (name: string) => `${isolate(name)} was the only validator, so one vote was a quorum.`,
  allVoted: (validators: number) => `All ${validators} validators voted for it.`,
  counted: (voters: number, validators: number) =>
    `This node has votes for it from ${voters} of ${plural(validators, 'validator')}.`,
  missing: (names: string) => `It counted none from ${names}.`,
  onlyCertificate: 'Others may have voted too, because a certificate needs only a quorum.',
  noVotes: 'This node has no record of the votes for it.',
  signersOnly: (signers: number) =>
    `This node has ${plural(signers, 'vote')} for it, but no longer has the full list of validators.`,
  voters: 'Validators',
  phases: 'Validators vote twice: first to accept a block, then to make it final. Each step needs over two thirds.',
  vote: {
    commit: 'voted to make it final',
    notarise: 'voted to accept it; no second vote counted',
    other: 'voted for another block',
    none: 'no vote counted'
  },
  weight: (weight: number) => `weight ${weight}`,
  terms: 'In the glossary',
  open: 'Transactions and details',
  replay: 'Replay it in the lab',
  slider: 'Height of the chosen block',
  bars: 'Bars: votes to accept. Line: two thirds.',
  follow: 'Follow the newest'
}

export const certificateText = {
  question: 'Is it really final?',
  invitation: 'Your tab can verify the signatures on the votes that made it final (its commit votes).',
  start: 'Check it yourself',
  running: 'Checking…',
  passed: 'Your tab checked it.',
  incomplete: 'Your tab checked part of it.',
  failed: 'The check failed.',
  marks: { passed: 'Passed:', failed: 'Failed:', skipped: 'Not checked:' },
  signatures: (valid: number) =>
    valid === 1
      ? 'The commit vote has a valid signature.'
      : `All ${valid} commit votes have valid signatures, and no signer appears twice.`,
  badSignatures: (valid: number, all: number) =>
    `Only ${valid} of ${plural(all, 'signature')} are valid and from different signers.`,
  weight: (signed: number, total: number, needed: number) =>
    `The signers hold ${signed} of ${plural(total, 'vote')}. A quorum, more than two thirds, needs ${needed}.`,
  anchorVote: (hasSigned: boolean) =>
    `The server is ${hasSigned ? '' : 'not '}among them. This room needs its vote too.`,
  noSet: 'Your node no longer has the validator set of that height, so it cannot count the quorum again.',
  covers: 'The signed hash covers this block’s transactions and its parent’s hash.',
  coversAncestor: (height: number) =>
    `The votes are for block #${height}. Its parent hashes lead to this block, so they finalise both.`,
  otherBlock: 'The signed hash does not lead to this block’s header and transactions.',
  proof: 'See the full proof, step by step',
  notFinal: 'Not final yet',
  notFinalNote:
    'A block becomes final when it, or a block that builds on it, has a quorum of commit votes. In an anchored room, the server’s must be among them.',
  stale: 'A stale block',
  staleNote:
    'A competing block became final, so this one never will. Its transactions count only if a final block includes them.',
  byCheckpoint: 'Final by checkpoint',
  byCheckpointNote: 'The room’s authority declared this block final. This node has no quorum of commit votes for it.',
  byDescendant: 'Final through a later block',
  byDescendantNote:
    'This node stores no commit votes for this block. A final block builds on it, which makes it final too.',
  simulated: 'In a room, your tab can verify the commit votes again. Choose “Take part” on the Live screen.'
}
