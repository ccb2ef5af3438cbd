/**
 * Plays a visitor's first moves against the real bots, and checks the claims that a move won a block.
 * @module-tag slow
 */
import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import type { TransactionIntent } from '#shared/api'
import { CAST } from '#shared/social/bots'
import { toHex } from '#core/encoding/bytes'
import { finalChain } from '#node/queries/findBlock'
import { OwnAgent } from '#node/runtime/agent/ownAgent'
import { StandingsLedger } from '#node/social/standings/standingsLedger'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { scenarioOf } from './contestRoom.ts'
import { simAgentHost } from './simAgentHost.ts'

const TERMS = {
  durationBlocks: 512,
  supportVote: true,
  exclusive: false,
  memeBoost: 50,
  rewardShare: 0,
  breakPenalty: 0
}
const offerToDiva = (keys: string[]): TransactionIntent => ({
  kind: 'propose-alliance',
  members: [keys[1]!],
  purpose: 'blockProduction',
  label: '',
  terms: TERMS
})

/** Makes one move at a height, and plays until a win is claimed or the last block is final. */
async function play(seed: number, blocks: number, at: number, move: ((keys: string[]) => TransactionIntent) | null) {
  const simulation = new Simulation(scenarioOf(seed, blocks), {
    fastVerify: null,
    vrf: MODEL_VRF,
    trustOwn: true,
    skipsChecks: true
  })
  const keys = simulation.nodes.map(({ core }) => toHex(core.publicKey))
  let isSettled = true
  const hosts = simulation.nodes.map(node => simAgentHost(simulation, node, null, () => (isSettled = false)))
  const agents = hosts.map((host, index) => new OwnAgent(host, index < CAST.length))
  const visitor = hosts.at(-1)!
  const ledger = new StandingsLedger(visitor.core)
  const { tree } = visitor.core
  for (let ms = 0; tree.final.height < blocks && ledger.view().goals.wins.length === 0; ms += 50) {
    simulation.runUntil(SIM_EPOCH_MS + ms)
    for (const agent of agents) agent.follow()
    if (move !== null && tree.final.height >= at) {
      expect(await visitor.submit(move(keys))).toMatchObject({ ok: true })
      move = null
    }
    if (!isSettled) await setImmediate()
    isSettled = true
  }
  const proposerAt = (height: number) =>
    toHex(tree.at(height).find(({ hash }) => finalChain(visitor.core).has(hash))!.header.proposer)
  return { keys, goals: ledger.view().goals, proposerAt }
}

const attachMeme = (): TransactionIntent => ({
  kind: 'meme',
  attach: true,
  draft: {
    content: { format: 'text', text: 'Two thirds of you will laugh, and that is final.' },
    caption: 'Quorum',
    tags: ['meme', 'friends'],
    references: [],
    targets: []
  }
})

it.each([1, 2, 3])('credits the ally with a block within 60, with seed %i', async seed => {
  const { keys, goals, proposerAt } = await play(seed, 60, 8, offerToDiva)
  expect(goals.reached).toContain('allyBlock')
  expect(goals.wins[0]!.ally).toBe(keys[1])
  expect(proposerAt(goals.wins[0]!.height)).toBe(keys[3])
})

// Each height is just before a turn that the visitor loses narrowly.
it.each([
  [2, 23],
  [3, 39]
])('credits a meme with a block that the same room loses without it, with seed %i', async (seed, at) => {
  const [win] = (await play(seed, at + 10, at, attachMeme)).goals.wins
  expect(win).toMatchObject({ ally: null })
  const without = await play(seed, win!.height + 2, 0, null)
  expect(without.goals.wins).toEqual([])
  expect(without.proposerAt(win!.height)).toBe(win!.rival)
})

it('claims nothing for a meme on a block that wins anyway', async () => {
  const { goals } = await play(1, 16, 6, attachMeme)
  expect(goals.wins).toEqual([])
})
