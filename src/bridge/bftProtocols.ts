/** The planted bugs of PBFT, HotStuff and Streamlet, whose files are in `public/protocols`. */
import type { PlantedBug } from './workbench'

export const BFT_PROTOCOLS = [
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
  }
] as const satisfies readonly { id: string; bugs: readonly PlantedBug[] }[]
