import { describe, expect, it } from 'vitest'
import { faceOf, facesOf } from '#shared/social/faces'
import { parseLabLink, formatLabLink } from '#shared/lab/labLink'
import type { ReceivedBlock } from '#shared/chain/arrivalHistory'
import type { AgentView } from '#shared/views/agents'
import { VerificationCache } from '#core/crypto/verificationCache'
import { LabRunManager } from '#sim/lab/labRunManager'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { recordedMomentAt, buildRecordedRoom, membersOf, simulationLinkOf } from './recordedRoom.ts'
import { narrateRecordedMoment } from './recordedNarration.ts'

const NAMES = ['Ash', 'Moth', 'Fern', 'Wren', 'Newcomer']
const FROM = 1_700_000_000_000
const INTERVAL = 5000
const RULES = { family: 'midnight', mode: 'lowestHash', intervalMs: INTERVAL }
const key = (node: number) => String(node).repeat(64)
const hash = (height: number) => height.toString(16).padStart(8, '0').repeat(8)
/** The last agent has joined but is not a validator yet. */
const agents = NAMES.map(
  (name, node) => ({ publicKey: key(node), name, mine: node === 1, validator: node < 4 }) as AgentView
)

/** A block proposed by Ash, as recorded by Moth. The votes arrive 10 ms apart. */
function block(height: number, voters: readonly number[], isFinal = voters.length > 2): ReceivedBlock {
  const at = FROM + (height - 100) * INTERVAL
  const votes = (later: number) => voters.map((voter, i) => ({ voter: key(voter), at: at + later + 10 * i }))
  return {
    hash: hash(height),
    height,
    proposer: key(0),
    rank: 0,
    at,
    votes: votes(20),
    finalVotes: isFinal ? votes(60) : [],
    provedAt: isFinal ? at + 40 : null,
    finalAt: isFinal ? at + 80 : null
  }
}

function room(blocks: ReceivedBlock[], until: number) {
  return buildRecordedRoom({ from: FROM, until: FROM + until, blocks }, membersOf(agents, blocks), key(1), RULES)
}
const narrate = (recorded: ReturnType<typeof room>, time: number) =>
  narrateRecordedMoment(recorded, recordedMomentAt(recorded, time))

const ALL = [0, 1, 2, 3]
/** Wren is silent from the fourth block onwards, and the last block has only two of four votes. */
const blocks = [
  block(101, ALL),
  block(102, ALL),
  block(103, ALL),
  block(104, [0, 1, 2]),
  block(105, [0, 1, 2]),
  block(106, [0, 1])
]

describe('room replay', () => {
  const recorded = room(blocks, 8 * INTERVAL)

  it('includes the validators and this tab’s node in the replay', () => {
    expect(recorded.members.map(({ name }) => name)).toEqual(NAMES.slice(0, 4))
    expect(recorded.me).toBe(1)
    const watching = agents.map((agent, node) => ({ ...agent, mine: node === 4 }))
    expect(membersOf(watching, []).map(({ face }) => face)).toEqual(facesOf(watching).slice(0, 5))
  })

  it('shows every vote that this tab’s node received, and shows each other node with only its own vote', () => {
    const at = INTERVAL + 35
    const { timeline, nodeStates } = recordedMomentAt(recorded, at)
    expect(timeline!.height).toBe(101)
    expect(nodeStates.map(({ votes }) => votes)).toEqual([[0], [0, 1], [], []])
    expect(recordedMomentAt(recorded, INTERVAL + 45).nodeStates.map(({ isNotarised }) => isNotarised)).toEqual([
      false,
      true,
      false,
      false
    ])
    expect(recordedMomentAt(recorded, 2 * INTERVAL - 100).nodeStates[1]!.isFinal).toBe(true)
  })

  it('describes each phase of a recorded consensus round in words', () => {
    expect(narrate(recorded, 0).headline).toBe('No messages recorded yet.')
    expect(narrate(recorded, INTERVAL + 1).headline).toBe('Ash’s block #101 has arrived.')
    expect(narrate(recorded, INTERVAL + 35)).toMatchObject({
      headline: 'Ash’s block #101 has 2 votes.',
      note: 'No vote yet from Fern and Wren.'
    })
    expect(narrate(recorded, 2 * INTERVAL - 1)).toMatchObject({
      headline: 'Ash’s block #101 is final.',
      note: 'It was finalised 0.08 s after it arrived. Every other node has voted.'
    })
    expect(narrate(recorded, 5 * INTERVAL - 1).note).toBe(
      'It was finalised 0.08 s after it arrived. No vote had arrived from Wren.'
    )
    expect(narrate(recorded, 8 * INTERVAL)).toMatchObject({
      headline: 'Block #106 is still not final.',
      note: 'The round has lasted 10.0 s so far. No messages from Fern and Wren.'
    })
  })

  it('shows a node as silent starting with the first round in which no message arrived from that node', () => {
    const isOut = (time: number) => recordedMomentAt(recorded, time).nodeStates.map(nodeState => nodeState.isDown)
    expect(isOut(4 * INTERVAL - 1)).toEqual([false, false, false, false])
    expect(isOut(4 * INTERVAL + 1)).toEqual([false, false, false, true])
    expect(isOut(8 * INTERVAL)).toEqual([false, false, true, true])
  })

  it('builds a simulation link that copies the room’s settings and crashes the nodes that were silent', async () => {
    const link = simulationLinkOf(recorded, 5 * INTERVAL)
    expect(link.cast).toEqual({ names: NAMES.slice(0, 4), places: facesOf(agents).slice(0, 4) })
    expect(link.script).toMatchObject({
      family: 'midnight',
      mode: 'lowestHash',
      nodes: 4,
      pace: INTERVAL,
      acts: [{ do: 'off', node: 3, at: 0, until: null }]
    })
    expect(parseLabLink(formatLabLink(link)!)).toEqual(link)
    const runs = new LabRunManager(async () => ({
      fastVerify: null,
      trustOwn: true,
      vrf: MODEL_VRF,
      cache: new VerificationCache()
    }))
    const opened = await runs.open(link.script)
    if (!opened.ok) throw new Error(opened.message)
    const piece = await runs.play(opened.value.id, 4 * INTERVAL)
    if (!piece.ok) throw new Error(piece.message)
    const finals = [...piece.value.marks.mark].flatMap((event, i) => (event === 1 ? [piece.value.marks.node[i]!] : []))
    expect(new Set(finals)).toEqual(new Set([0, 1, 2]))
    expect(piece.value.blocks.filter(({ height }) => height === 2).every(({ madeAt }) => madeAt >= 2 * INTERVAL)).toBe(
      true
    )
  })

  it('adds nodes with distinct avatars to a one-node room until it has the minimum size for a lab simulation', () => {
    const alone = buildRecordedRoom(
      { from: FROM, until: FROM + 1, blocks: [] },
      membersOf([agents[1]!], []),
      key(1),
      RULES
    )
    expect(simulationLinkOf(alone, 0)).toMatchObject({
      script: { nodes: 3 },
      cast: { names: ['Moth', '', ''], places: [0, 1, 2].map(next => faceOf('Moth') + next) }
    })
  })
})
