/** The workbench's reference protocols. The source of each is `public/protocols/<id>.js`. */
import type { PlantedBug } from './workbench.ts'

export interface ReferenceProtocol {
  id: string
  bugs: readonly PlantedBug[]
}

export const REFERENCE_PROTOCOLS: readonly ReferenceProtocol[] = [
  {
    id: 'paxos',
    bugs: [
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
  },
  {
    id: 'raft',
    bugs: [
      {
        id: 'figure-8',
        find: 'if (disk.log[onMajority].term === disk.currentTerm) commit(node, onMajority)',
        replace: 'commit(node, onMajority)',
        violation: 'agreement',
        seed: 7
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
  },
  {
    id: 'pbft',
    bugs: [
      {
        id: 'no-commit-phase',
        find: "node.broadcast({ type: 'commit', view, value })",
        replace: 'node.decide(0, value)',
        violation: 'agreement'
      },
      {
        id: 'forgotten-certificate',
        find: 'prepared: node.state.prepared',
        replace: 'prepared: null',
        violation: 'agreement'
      },
      { id: 'small-quorum', find: 'node.n - node.f', replace: 'node.f + 1', violation: 'agreement' },
      {
        id: 'unchecked-new-view',
        find: 'return value === (latestValue(requests) ?? value)',
        replace: 'return true',
        violation: 'agreement'
      }
    ]
  },
  {
    id: 'tendermint',
    bugs: [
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
  },
  {
    id: 'hotstuff',
    bugs: [
      {
        id: 'no-lock',
        find: 'node.state.lockedQC = qc',
        replace: 'node.state.lockedQC = null',
        violation: 'agreement'
      },
      { id: 'double-vote', find: 'voted.add(phase)', replace: 'voted.delete(phase)', violation: 'agreement' },
      { id: 'unchecked-certificate', find: ' && data.value === qc.value', replace: '', violation: 'agreement' },
      { id: 'no-high-qc', find: 'justify: highQC', replace: 'justify: null', violation: 'termination' }
    ]
  },
  {
    id: 'streamlet',
    bugs: [
      {
        id: 'notarised-is-final',
        find: 'if (middle.epoch === epoch - 1 && middle.parent === epoch - 2) finalise(node, middle)',
        replace: 'finalise(node, block)',
        violation: 'agreement'
      },
      {
        id: 'any-three-blocks',
        find: 'middle.epoch === epoch - 1 && middle.parent === epoch - 2',
        replace: 'middle.parent !== null',
        violation: 'agreement'
      },
      { id: 'shorter-chain', find: ' && parent.height === state.tip.height', replace: '', violation: 'agreement' }
    ]
  },
  {
    id: 'store',
    bugs: [
      {
        id: 'stale-read',
        find: '// A read goes through the log too.',
        replace: "if (request.op === 'get' && isSettledLeader(node)) return reply(node, request)",
        violation: 'linearizability'
      },
      {
        id: 'applied-twice',
        find: 'if (id <= (lastId[client] ?? 0)) return',
        replace: '// Bug: a repeated request is applied again.',
        violation: 'linearizability'
      }
    ]
  }
]

/** Returns a reference protocol's source with the bug in it. */
export function plantBug(source: string, bug: PlantedBug): string {
  // A function as the replacement keeps `$` from being read as a pattern.
  return source.replace(bug.find, () => bug.replace)
}
