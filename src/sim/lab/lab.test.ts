import { describe, expect, it } from 'vitest'
import { FATES, LAB_MESSAGE_KINDS, LAB_RULES_VERSION, TRACE_EVENT_KINDS } from '#shared/lab/lab'
import type { LabAction, LabPiece, LabScript, LabMessageId } from '#shared/lab/lab'
import { VerificationCache } from '#core/crypto/verificationCache'
import { FAMILIES } from '#core/families/registry'
import { featuresOf, RULES_VERSION } from '#core/state/version'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { labModesOf } from './labModes.ts'
import { LabRunManager } from './labRunManager.ts'
import { LabRun, scenarioOfScript } from './labRun.ts'

const fast = createNodeFastVerifier()
const platform = () => ({ fastVerify: fast, cache: new VerificationCache() })
const FAULT_FREE_SCRIPT: LabScript = { family: 'midnight', mode: null, seed: 7, nodes: 5, acts: [] }

async function play(script: Partial<LabScript>, until = 9000): Promise<LabPiece> {
  const whole = { ...FAULT_FREE_SCRIPT, ...script }
  const scenario = scenarioOfScript(whole)
  if (!scenario.ok) throw new Error(scenario.detail)
  return new LabRun(scenario.value, whole, platform()).play(until)
}

interface MessageRecord {
  name: string
  fate: string
  sentAt: number
  arriveAt: number
}

function messagesOf({ messages: m }: LabPiece): MessageRecord[] {
  return Array.from(m.kind, (kind, i) => ({
    name: [LAB_MESSAGE_KINDS[kind], m.height[i], m.from[i], m.to[i], m.nth[i]].join('.'),
    fate: FATES[m.fate[i]!]!,
    sentAt: m.sentAt[i]!,
    arriveAt: m.arriveAt[i]!
  }))
}
const eventsOf = ({ marks: m }: LabPiece) =>
  Array.from(m.mark, (mark, i) => ({
    mark: TRACE_EVENT_KINDS[mark]!,
    node: m.node[i]!,
    height: m.height[i]!,
    at: m.at[i]!
  }))
const finalAt = (piece: LabPiece, height: number) =>
  eventsOf(piece).filter(each => each.mark === 'final' && each.height === height)

const VOTE: LabMessageId = { kind: 'vote', height: 3, from: 1, to: 0, nth: 0 }
const NAME = 'vote.3.1.0.0'

describe('LabRun', () => {
  it(
    'gives the same result whether the simulation is advanced in one call or in several',
    { tags: 'slow' },
    async () => {
      const singlePiece = await play({})
      expect((await play({})).digest).toBe(singlePiece.digest)
      expect((await play({ seed: 8 })).digest).not.toBe(singlePiece.digest)
      expect(singlePiece.digest).toMatch(/^[a-z]+( [a-z]+){3}$/)
      const scenario = scenarioOfScript(FAULT_FREE_SCRIPT)
      if (!scenario.ok) throw new Error(scenario.detail)
      const run = new LabRun(scenario.value, FAULT_FREE_SCRIPT, platform())
      const pieces = [run.play(3000), run.play(6100), run.play(9000)]
      expect(pieces.at(-1)!.digest).toBe(singlePiece.digest)
      expect(pieces.flatMap(messagesOf)).toEqual(messagesOf(singlePiece))
      expect(pieces.flatMap(({ blocks }) => blocks)).toEqual(singlePiece.blocks)
    }
  )

  it(
    'finalises blocks and records their proposers in every consensus family and each of its variants',
    { tags: 'slow' },
    async () => {
      for (const module of FAMILIES) {
        const { name } = module
        for (const mode of labModesOf(module)) {
          const piece = await play({ family: name, mode }, 14_000)
          const finals = eventsOf(piece).filter(({ mark }) => mark === 'final')
          expect(new Set(finals.map(({ node }) => node)).size, `${name} ${mode}`).toBe(5)
          expect(piece.broken).toBeNull()
          const { block, mark } = piece.marks
          const winners = [...block]
            .filter((_, i) => TRACE_EVENT_KINDS[mark[i]!] === 'final')
            .map(i => piece.blocks[i]!)
          for (const { height, proposer } of winners)
            expect([height > 0, proposer >= 0 && proposer < 5]).toEqual([true, true])
        }
      }
    }
  )

  it.each<[string, LabAction, Partial<MessageRecord>]>([
    ['lost', { do: 'lose', message: VOTE }, { fate: 'lost' }],
    ['late', { do: 'late', message: VOTE, ms: 300 }, { fate: 'arrived' }],
    ['corrupted', { do: 'change', message: VOTE }, { fate: 'changed' }]
  ])(
    'when one message is %s, all earlier messages and the latencies of all other messages stay the same',
    { tags: 'slow' },
    async (_, act, expected) => {
      const [before, after] = [messagesOf(await play({})), messagesOf(await play({ acts: [act] }))]
      const affected = after.find(({ name }) => name === NAME)!
      const original = before.find(({ name }) => name === NAME)!
      expect(affected).toMatchObject(expected)
      expect(affected.sentAt).toBe(original.sentAt)
      if (act.do === 'late') expect(affected.arriveAt).toBe(original.arriveAt + 300)
      const early = (messages: MessageRecord[]) =>
        messages.filter(({ sentAt, name }) => sentAt <= original.sentAt && name !== NAME)
      expect(early(after)).toEqual(early(before))
      // Every other message that both runs send has the same latency in both.
      const latencies = new Map(before.map(({ name, sentAt, arriveAt }) => [name, arriveAt - sentAt]))
      const common = after.filter(({ name }) => name !== NAME && latencies.has(name))
      expect(common.length).toBeGreaterThan(100)
      for (const { name, sentAt, arriveAt } of common) expect(arriveAt - sentAt, name).toBe(latencies.get(name))
    }
  )

  it('delivers a duplicated message twice', async () => {
    const copies = messagesOf(await play({ acts: [{ do: 'twice', message: VOTE }] })).filter(
      ({ name }) => name === NAME
    )
    expect(copies).toHaveLength(2)
  })

  it('finalises nothing while five nodes are partitioned into groups of two and three, and all nodes resume once the partition heals', async () => {
    const split: LabAction = { do: 'split', left: [0, 1], at: 5000, until: 11_000 }
    const piece = await play({ acts: [split] }, 20_000)
    expect(eventsOf(piece).filter(({ mark, at }) => mark === 'final' && at > 5200 && at < 11_000)).toEqual([])
    expect(messagesOf(piece).some(({ fate }) => fate === 'cut')).toBe(true)
    expect(finalAt(piece, 3)).toHaveLength(5)
  })

  it('keeps finalising with one of five nodes offline, and delivers nothing to that node', async () => {
    const piece = await play({ acts: [{ do: 'off', node: 2, at: 4500, until: null }] })
    expect(
      finalAt(piece, 3)
        .map(({ node }) => node)
        .sort()
    ).toEqual([0, 1, 3, 4])
    expect(
      messagesOf(piece)
        .filter(({ name, sentAt }) => sentAt > 4600 && name.includes('.2.0'))
        .every(({ fate }) => fate === 'off')
    ).toBe(true)
  })

  it('shows that other nodes record evidence when a node equivocates', { tags: 'slow' }, async () => {
    const piece = await play({ acts: [{ do: 'lie', node: 3, at: 1000, how: 'two' }] })
    expect(eventsOf(piece).some(({ mark, node }) => mark === 'evidence' && node !== 3)).toBe(true)
  })

  it('keeps finalising when one node withholds its blocks and votes, but stalls when a second node goes offline', async () => {
    const quiet: LabAction = { do: 'lie', node: 3, at: 4500, how: 'quiet' }
    expect(finalAt(await play({ acts: [quiet] }), 3).length).toBeGreaterThan(0)
    const offline: LabAction = { do: 'off', node: 2, at: 4500, until: null }
    // Stop before the silent node is next due to propose, because its block would reveal the votes
    // that it has withheld.
    expect(finalAt(await play({ acts: [quiet, offline] }, 7900), 3)).toEqual([])
  })
})

describe('LabRunManager', () => {
  it('rejects an invalid script and gives the reason', async () => {
    const runs = new LabRunManager(async () => platform())
    const invalidScripts: [Partial<LabScript>, string][] = [
      [{ nodes: 2 }, '3 to 50 nodes'],
      [{ family: 'yesterday' }, 'no family yesterday'],
      [{ acts: [{ do: 'split', left: [0, 1, 2, 3, 4], at: 0, until: null }] }, 'each side of a partition'],
      [{ acts: [{ do: 'lose', message: { ...VOTE, to: 9 } }] }, 'action 1: there is no such message']
    ]
    for (const [script, reason] of invalidScripts) {
      const result = await runs.open({ ...FAULT_FREE_SCRIPT, ...script })
      expect(result).toMatchObject({ ok: false, code: 'bad-run' })
      expect(!result.ok && result.message).toContain(reason)
    }
  })

  it('plays a run up to the requested time, and evicts the oldest run when too many are open', async () => {
    const runs = new LabRunManager(async () => platform())
    const first = await runs.open(FAULT_FREE_SCRIPT)
    if (!first.ok) throw new Error(first.message)
    const [one, two] = await Promise.all([runs.play(first.value.id, 3000), runs.play(first.value.id, 5000)])
    expect([one.ok && one.value.until, two.ok && two.value.until]).toEqual([3000, 5000])
    for (let more = 0; more < 8; more++) await runs.open(FAULT_FREE_SCRIPT)
    expect(await runs.play(first.value.id, 6000)).toMatchObject({ ok: false, code: 'no-such-run' })
  })
})

describe('the rules of a run', () => {
  it('are those of a new room, unless the script names others', () => {
    const { value: scenario } = scenarioOfScript(FAULT_FREE_SCRIPT)
    expect(scenario.rules).toBe(LAB_RULES_VERSION)
    // No run posts to a channel, so that feature alone is no reason to give every seed another run.
    expect(scenario.postsPerMinute).toBeFalsy()
    expect({ ...featuresOf(LAB_RULES_VERSION), lastingChannels: true }).toEqual(featuresOf(RULES_VERSION))
    expect(scenarioOfScript({ ...FAULT_FREE_SCRIPT, rulesVersion: 5 })).toMatchObject({ value: { rules: 5 } })
  })

  it.each([0, RULES_VERSION + 1])('cannot be the unknown version %i', rulesVersion => {
    expect(scenarioOfScript({ ...FAULT_FREE_SCRIPT, rulesVersion })).toMatchObject({ code: 'bad-run' })
  })
})
