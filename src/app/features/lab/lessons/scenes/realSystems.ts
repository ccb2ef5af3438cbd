/** The scenes of part 6: real systems. */
import type { MerkleCheck } from '../../../../../bridge/api'
import { realSystemsScenes } from '../../../../i18n/course/scenes/realSystems'
import { finalBlocks, inOrder } from '../../finalBlocks'
import { FERN, MOTH, OTTER, QUARTZ, WREN, crash, firstNodes, slow } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { rivals } from './rivals'
import { Round } from './round'
import { defineScene, type ChainLink, type Chip, type Story, type StoryStep } from './story'

const HASH_COLOURS = { sent: '#ffc46b', computed: '#a9b4ff', wrong: '#ff9c94' }
/** A proof has no clock. Its hashes set off one tick apart and travel for this many, so all ten are in view. */
const JOURNEY = 10

/** Tells how a phone checks a Merkle proof. The path is drawn above the neighbours that the server sent. */
export function merkleStory({ claimedBalance, steps: path }: MerkleCheck): Story {
  const text = realSystemsScenes['light-clients']
  const { accounts, computed: result, genuine: root } = path.at(-1)!
  const hashes = path.length - 1
  const step = (sentence: string, known: number, sent: number, isChecked = false): StoryStep => {
    const links = path.slice(0, known).flatMap(({ sibling, computed, genuine }, column): ChainLink[] => {
      const colour = HASH_COLOURS[isChecked && computed !== genuine ? 'wrong' : 'computed']
      const link = { column, row: 0, colour, name: computed.slice(0, 2) }
      if (sibling === null) return [link]
      const neighbour = {
        column: column - 1,
        row: 1.5,
        parentRow: null,
        colour: HASH_COLOURS.sent,
        name: sibling.slice(0, 2)
      }
      return [link, { ...link, parentRow: neighbour.row }, neighbour]
    })
    const verdict: Chip = { text: text.result(result), tone: result === root ? 'good' : 'bad' }
    const server = [{ text: text.accounts(accounts) }, ...(known > 0 ? [{ text: text.balance(claimedBalance) }] : [])]
    const creatures = [
      { name: text.server, isDown: false, chips: server },
      {
        name: text.phone,
        face: WREN,
        isDown: false,
        chips: [{ text: text.root(root) }, ...(isChecked ? [verdict] : [])]
      }
    ]
    const flight = { kind: 'proof', from: 0, to: 1, colour: HASH_COLOURS.sent, isLost: false } as const
    return {
      sentence,
      from: sent === 0 ? JOURNEY : 0,
      to: JOURNEY,
      flights: firstNodes(sent).map(sentAt => ({ ...flight, sentAt, arriveAt: sentAt + JOURNEY })),
      frameAt: () => ({
        title: text.title,
        creatures,
        sides: null,
        chain: { caption: known > 0 ? text.path : '', columns: path.length, links }
      })
    }
  }
  const wrong = path.filter(({ computed, genuine }) => computed !== genuine).length
  const steps = [
    step(text.opening(accounts), 0, 0),
    step(text.claim(claimedBalance), 1, 0),
    step(text.neighbour, 2, 1),
    step(text.climb(hashes, accounts), path.length, hashes - 1),
    step(result === root ? text.accepted : text.rejected(wrong), path.length, 0, true)
  ]
  return { steps, href: '#/proof/example', hrefLabel: text.realProof }
}

export const lightClientsScene = defineScene(realSystemsScenes['light-clients'], async (api, option) => {
  const check = await api.checkMerkleProof({ balance: 25, claimedBalance: 25 })
  // The start of a proof is the whole proof for a smaller ledger.
  const size = { large: Infinity, medium: 64, small: 8 }[option]!
  return merkleStory({ ...check, steps: check.steps.filter(({ accounts }) => accounts <= size) })
})

export const forcedRecoveryScene = defineScene(realSystemsScenes['forced-recovery'], async (api, option, text) => {
  const run = await trialRun(api, 'forced-restart', option)
  const { round, sides, split } = rivals(run)
  const [five, two] = sides.map(({ block }) => block) as [number, number]
  round.options.roles = { [MOTH]: text.server }
  const missed = finalBlocks(run.trace, { since: split.at }).length
  const steps = [
    round.step(text.opening(round.quorum), { at: round.timeline.proposedAt }),
    round.step(text.five, {
      send: { kind: 'final', block: five, from: sides[0]!.nodes, to: OTTER },
      at: Math.max(...sides[0]!.nodes.map(node => round.timeline.final.get(node)!.at)),
      show: 'finalised'
    }),
    round.step(text.two(round.senders({ kind: 'vote', block: two }).length), {
      send: { kind: 'vote', block: two, where: ({ from, to }) => from === MOTH || to === MOTH },
      show: (node, time) => round.chips(node, time, { show: node === MOTH ? 'vote' : 'finalised' })
    }),
    round.finalStep(round.winners.length > 1 ? text.fork : text.waiting(missed), run.trace.until)
  ]
  return { steps, href: run.href }
})

/** When the last node has the best block, a quorum of votes for it, and has finalised it. */
const milestonesOf = (round: Round): number[] => [
  Math.max(...round.messages({ kind: 'block', block: round.ranking[0]! }).map(({ arriveAt }) => arriveAt)),
  inOrder(round.timeline.notarised).at(-1)!.at,
  round.settledAt
]

export const messageDelaysScene = defineScene(realSystemsScenes['real-protocols'], async (api, option, text) => {
  const extraMs = { slower: 100, slowest: 250 }[option]
  const run = await (extraMs === undefined
    ? simulate(api, '', { acts: [FERN, WREN, QUARTZ].map(node => crash(node, 0)) })
    : simulate(api, '', { acts: firstNodes(5).map(node => slow(node, extraMs, 0)) }, 3500))
  const round = new Round(run, 1)
  const block = round.blockBy(OTTER)
  const hop = (kind: 'block' | 'vote' | 'final') => ({ send: { kind, block }, show: kind, blocks: [block] })
  const start = { at: round.timeline.proposedAt, show: 'block', blocks: [block] } as const
  if (extraMs === undefined) {
    const built = run.trace.timelines.length - 1
    const steps = [
      round.step(text.offline, start),
      round.step(text.reached, hop('block')),
      round.step(text.noQuorum(round.senders({ kind: 'vote', block }).length), hop('vote')),
      round.step(text.tentative(built), {
        at: run.trace.until,
        show: () => text.chains(built).map(each => ({ text: each }))
      })
    ]
    return { steps, href: momentHref(run, steps[3]!.to) }
  }
  const usual = milestonesOf(new Round(await simulate(api, '', {}, 3500), 1))
  const hops = milestonesOf(round).map((at, i) => {
    const kind = (['block', 'vote', 'final'] as const)[i]!
    return round.step(text.hops[kind](at - usual[i]!), {
      ...hop(kind),
      at,
      ...(kind === 'final' && { show: 'finalised' })
    })
  })
  return { steps: [round.step(text.opening(extraMs), start), ...hops], href: momentHref(run, start.at) }
})
