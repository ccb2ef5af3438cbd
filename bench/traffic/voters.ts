/**
 * A process that runs several real voters for `measureRoom.ts`, and answers its questions over IPC.
 * Arguments: the server's address, `direct` or `relayed`, and the number of voters.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { openPeer } from '../../server/node/peer'
import type { NodeRuntime } from '../../src/node/runtime/nodeRuntime'

export interface VoterAnswers {
  /** The CPU time of this process so far. */
  cpuMs: number
  /** The transport of each link between two voters. */
  transports: string[]
  /** For each of the next few blocks, the time from its timestamp to its finality at one voter. */
  finalityMs: number[]
}

/** The number of blocks whose time to finality is measured, and the resolution of that time. */
const TIMED_BLOCKS = 7
const POLL_INTERVAL_MS = 5

async function timeFinality(node: NodeRuntime): Promise<number[]> {
  const times: number[] = []
  while (times.length < TIMED_BLOCKS) {
    const height = node.status().finalHeight + 1
    while (node.status().finalHeight < height) await pause(POLL_INTERVAL_MS)
    const finalAt = Date.now()
    const block = await node.block(height)
    if (block.ok) times.push(finalAt - block.value.timestamp)
  }
  return times
}

const [join, links, count] = process.argv.slice(2) as [string, string, string]
const webrtc =
  links === 'direct' ? (await import('@libp2p/webrtc')).webRTC({ rtcConfiguration: { iceServers: [] } }) : null
const nodes: NodeRuntime[] = []
const answers = {
  cpuMs: () => (process.cpuUsage().user + process.cpuUsage().system) / 1000,
  transports: () =>
    nodes.flatMap(node => node.status().peers.map(({ transport }) => transport)).filter(each => each !== 'websocket'),
  finalityMs: () => timeFinality(nodes[0]!)
}
process.on('message', (question: keyof VoterAnswers) => {
  void Promise.resolve(answers[question]()).then(answer => process.send!(answer))
})
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'))
while (nodes.length < Number(count))
  nodes.push((await openPeer({ join, name: null, dataDirectory: null, program: null, webrtc })).node)
