/** The workbench's reference protocols. The source of each is `public/protocols/<id>.js`. */
import type { PlantedBug } from './workbench'

export interface ReferenceProtocol {
  id: string
  bugs: readonly PlantedBug[]
}

const PAXOS_BUGS: PlantedBug[] = [
  {
    id: 'broken-promise',
    find: 'if (ballot < acceptor.promised) return',
    replace: '// Bug: the acceptor does not check what it has promised.',
    violation: 'agreement'
  },
  {
    id: 'forgets-on-restart',
    find: 'node.disk.acceptor ??=',
    replace: 'node.disk.acceptor =',
    violation: 'agreement'
  },
  {
    id: 'oldest-report',
    find: 'b.ballot - a.ballot',
    replace: 'a.ballot - b.ballot',
    violation: 'agreement'
  }
]

const RAFT_BUGS: PlantedBug[] = [
  {
    id: 'figure-8',
    find: 'if (disk.log[onMajority].term === disk.currentTerm) commit(node, onMajority)',
    replace: 'commit(node, onMajority)',
    violation: 'agreement'
  },
  {
    id: 'vote-not-stored',
    find: 'node.disk.votedFor ??= null',
    replace: 'node.disk.votedFor = null',
    violation: 'agreement'
  },
  {
    id: 'votes-for-any-log',
    find: 'if (isBehind) return',
    replace: "// Bug: the candidate's log does not matter.",
    violation: 'agreement'
  }
]

const TENDERMINT_BUGS: PlantedBug[] = [
  {
    id: 'no-lock',
    find: 'const isFree = lockedRound <= validRound',
    replace: 'const isFree = true',
    violation: 'agreement'
  },
  {
    id: 'one-phase',
    find: "quorumFor(node, 'precommit', round, value)",
    replace: "quorumFor(node, 'prevote', round, value)",
    violation: 'agreement'
  },
  {
    id: 'stale-unlock',
    find: 'const isFree = lockedRound <= validRound',
    replace: 'const isFree = lockedRound === -1 || validRound >= 0',
    violation: 'agreement'
  }
]

export const REFERENCE_PROTOCOLS: readonly ReferenceProtocol[] = [
  { id: 'paxos', bugs: PAXOS_BUGS },
  { id: 'raft', bugs: RAFT_BUGS },
  { id: 'tendermint', bugs: TENDERMINT_BUGS }
]

/** Returns a reference protocol's source with the bug in it. */
export function plantBug(source: string, bug: PlantedBug): string {
  // A function as the replacement keeps `$` from being read as a pattern.
  return source.replace(bug.find, () => bug.replace)
}
