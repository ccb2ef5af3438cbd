/** Text for a teacher's own assignment. */
import { listed, plural } from '../en.ts'

export const assignmentText = {
  heading: 'Write an assignment',
  lead: 'An assignment is one text file with your task, starter code and attacks, and any stages and checks of your own.',
  steps: [
    'Download an example and change it in any editor. The comments in “Two-phase commit” explain each key.',
    'Open your file here, and try it as a student would.',
    'Give your class the file or its link. The link holds the whole assignment, so students can read your checks.',
    'Grade the files that they hand in with `quorumble check submissions --assignment task.toml`.'
  ],
  examples: 'Examples',
  tryIt: 'Try it',
  notAssignment: 'This file is not an assignment. Choose one whose name ends in .toml.',
  cannotOpen: 'This assignment cannot be opened',

  kind: 'Assignment',
  copyLink: 'Copy assignment link',
  theLink: 'link to the assignment, without your code',
  linkTooLong: 'This assignment is too long for a link. Share its file.',
  download: 'Download assignment',
  rules: (nodes: number, attacks: string[], runs: number) =>
    `${plural(nodes, 'node')}. To pass, press Attack and survive ${runs.toLocaleString('en-GB')} ${runs === 1 ? 'run' : 'runs'}${attacks.length === 0 ? '' : ` with ${listed(attacks, 0)}`}.`,
  stages: 'Stages',
  points: (points: number) => `${points} ${points === 1 ? 'point' : 'points'}`,
  stageAttacks: (attacks: string[] | undefined) =>
    attacks === undefined
      ? 'With every attack'
      : attacks.length === 0
        ? 'Without attacks'
        : `With ${listed(attacks, 0)}`,
  reached: '✓ Reached',
  notReached: '✗ Not reached',
  scoring: 'Checking the stages…',
  worth: (total: string) => `The stages are worth ${total}. Attack shows which you have reached.`,
  earned: (score: number, total: string) => `Your last attack earned ${score} of ${total}.`,
  passed: 'Assignment passed.',
  passedNote: 'Your teacher may try further runs. Nothing has been sent to them.',
  handIn: 'Download to hand in'
}
