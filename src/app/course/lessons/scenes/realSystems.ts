/** The scenes of part 6: real systems. */
import type { MerkleCheck, SimApi } from '#shared/api'
import { realSystemsScenes } from '#app/i18n/course/scenes/realSystems'
import { finalBlocks, inOrder } from '#app/lab/finalBlocks'
import { FAULT_MS, firstNodes, MOTH, OTTER, slow } from '#app/lab/scriptedFaults'
import { momentHref, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { repairing } from './comparison.ts'
import { finalChains, recovery, smallRecovery } from './drawings/checkpoint.ts'
import { HOPS, oneMessage, protocolSteps, twoNetworks } from './drawings/delays.ts'
import {
  aliceCorner,
  bareClaim,
  DRAWN_LEVELS,
  forgeBalances,
  ledgerAndPhone,
  wholePath
} from './drawings/merkleTree.ts'
import { GREY } from '#app/ui/drawing/things'
import { settingsFor } from './required.ts'
import { rivals } from './rivals.ts'
import { FAULTY_HEIGHT, Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { ChainLink, Story, StoryStep } from './story.ts'

/** Alice's true balance, and what a lying server claims. */
const BALANCE = { actual: 25, forged: 2500 }

/** Tells how a phone checks a Merkle proof. A proof has no clock, so every step is at time 0. */
function merkleStory(check: MerkleCheck): Story {
  const text = realSystemsScenes['light-clients']
  const { accounts, computed: result, genuine: root } = check.steps.at(-1)!
  const hashes = check.steps.length - 1
  const wrong = check.steps.filter(({ computed, genuine }) => computed !== genuine).length
  const climbing = (from: number, to: number, progress: number): number => Math.round(from + (to - from) * progress)
  const steps = [
    drawnStep(text.opening(accounts), 0, () => ledgerAndPhone(accounts)),
    drawnStep(text.problem(BALANCE.forged), 0, () => bareClaim(accounts, BALANCE.actual, BALANCE.forged)),
    drawnStep(text.claim(check.claimedBalance), 0, () => aliceCorner(check, 0)),
    drawnStep(text.neighbour, 0, () => aliceCorner(check, 1)),
    drawnStep(text.doubling(DRAWN_LEVELS, 2 ** DRAWN_LEVELS), 0, progress =>
      aliceCorner(check, climbing(1, DRAWN_LEVELS, progress))
    ),
    drawnStep(text.climb(hashes, accounts), 0, progress =>
      wholePath(check, climbing(DRAWN_LEVELS, hashes, progress), false)
    ),
    drawnStep(result === root ? text.accepted : text.rejected(wrong), 0, () => wholePath(check, hashes, true))
  ]
  return { steps, href: '#/proof/example', hrefLabel: text.realProof }
}

/** The learner has seen how a proof is built, so this keeps only the claim, the climb and the verdict. */
export function forgedProofStory(check: MerkleCheck): Story {
  const { steps, href } = merkleStory(check)
  return { steps: [...steps.slice(2, 3), ...steps.slice(-2)], href }
}

export const lightClientsScene = defineScene(
  realSystemsScenes['light-clients'],
  { opening: { marks: ledgerAndPhone(1024) }, activity: forgeBalances },
  async (api, option) => {
    const check = await api.checkMerkleProof({ balance: BALANCE.actual, claimedBalance: BALANCE.actual })
    // The start of a proof is the whole proof for a smaller ledger.
    const size = { large: Infinity, medium: 64, small: 8 }[option]!
    return merkleStory({ ...check, steps: check.steps.filter(({ accounts }) => accounts <= size) })
  }
)

const recoveryRuns = defineScene(
  realSystemsScenes['forced-recovery'],
  { opening: { marks: recovery({}) } },
  async (api, option, text) => {
    const run = await trialRun(api, 'forced-restart', option)
    const { round, sides } = rivals(run)
    const five = round.senders({ kind: 'vote', block: sides[0].block })
    const two = round.senders({ kind: 'vote', block: sides[1].block })
    const end = run.trace.until
    const fiveDoneAt = Math.max(...five.map(node => round.timeline.final.get(node)?.at ?? end))
    const twoVotedAt = round.arrivalOf({ kind: 'vote', block: sides[1].block })
    const forking = [
      drawnStep(text.opening(round.quorum), round.timeline.proposedAt, () => recovery({})),
      drawnStep(text.five, fiveDoneAt, () => recovery({ five })),
      drawnStep(text.two(two.length), twoVotedAt, () => recovery({ five, two })),
      drawnStep(text.checkpoint, end, () => recovery({ five, two, sheet: 'checkpoint' })),
      drawnStep(text.fork, end, () => recovery({ five, two, sheet: 'checkpoint', ending: 'fork' }))
    ]
    const waiting = [
      drawnStep(text.rule, end, () => recovery({ five, two, sheet: 'rule' })),
      drawnStep(text.waiting, end, () => recovery({ five, two, sheet: 'rule', ending: 'waits' }))
    ]
    const isFork = round.winners.length > 1
    const summary = drawnStep(text.summary(isFork), end, () => smallRecovery(isFork))
    return { steps: isFork ? forking : waiting, summary, href: run.href }
  }
)
export const forcedRecoveryScene = repairing(recoveryRuns, ['written', 'sound'], 'columns')

/** Tells a run in which Moth's side is cut off from Otter's, from the fault until `repairedAt`. */
export function catchingUpStory(run: NamedRun, repairedAt: number, caughtUpAt: number): Story {
  const text = realSystemsScenes['forced-recovery']
  const before = finalBlocks(run.trace, { until: repairedAt })
  const heightsOf = (node: number, time: number): number[] =>
    before.filter(({ timeline }) => (timeline.final.get(node)?.at ?? Infinity) <= time).map(({ height }) => height)
  const shared = heightsOf(MOTH, FAULT_MS).length
  const missed = before.length - shared
  const step = (sentence: string, at: number): StoryStep =>
    drawnStep(sentence, at, () =>
      finalChains({ two: heightsOf(MOTH, at), five: heightsOf(OTTER, at) }, shared, at <= repairedAt)
    )
  const steps = [
    step(text.split(shared), FAULT_MS),
    step(text.behind(missed), repairedAt),
    step(text.caughtUp(missed), caughtUpAt)
  ]
  return { steps, href: momentHref(run, caughtUpAt) }
}

/** Runs the first block with every message delayed by `extraMs`. */
async function hopsWith(api: SimApi, extraMs: number) {
  const acts = extraMs === 0 ? [] : firstNodes(5).map(node => slow(node, extraMs, 0))
  const round = new Round(await simulate(api, '', { acts }, 3500), 1)
  const block = round.blockBy(OTTER)
  const start = round.timeline.proposedAt
  const doneAt = {
    block: round.arrivalOf({ kind: 'block', block }),
    vote: Math.max(...inOrder(round.timeline.notarised).map(({ at }) => at)),
    final: round.settledAt
  }
  // Every node sends both kinds of vote to all others. Drawing them all would hide the steps.
  const hops = HOPS.map(kind => ({
    messages: round
      .messages({ kind, block, from: kind === 'block' ? OTTER : MOTH })
      .map(m => ({ ...m, sentAt: m.sentAt - start, arriveAt: m.arriveAt - start })),
    doneAt: doneAt[kind] - start
  }))
  return { hops, doneAt, start, href: momentHref(round, start) }
}

/** Tells a run in which too few nodes are left after the fault for a quorum. */
export function tentativeStory(run: NamedRun): Story {
  const text = realSystemsScenes['real-protocols']
  const { timelines, until } = run.trace
  const round = new Round(run, FAULTY_HEIGHT)
  const final = finalBlocks(run.trace).length
  function withChain(step: StoryStep): StoryStep {
    const built = timelines.filter(({ proposedAt }) => proposedAt <= step.to)
    const links = built.map(({ height }, column): ChainLink => {
      const colour = height === round.height ? round.look(round.bestBlock).colour : GREY
      return { column, row: 0, colour, name: String(height), ...(height > final && { state: 'secret' }) }
    })
    const chain = { caption: text.chain(final, built.length - final), columns: timelines.length, links }
    return { ...step, frameAt: time => ({ ...step.frameAt(time), chain }) }
  }
  const block = round.bestBlock
  const steps = [
    round.step(text.offline(final), { at: FAULT_MS }),
    round.voteStep(text.noQuorum(round.senders({ kind: 'vote', block }).length), block),
    round.step(text.tentative(timelines.length - final), { at: until, show: 'vote', blocks: [block] })
  ]
  return { steps: steps.map(withChain), href: momentHref(run, until) }
}

export const messageDelaysScene = defineScene(
  realSystemsScenes['real-protocols'],
  { opening: { marks: oneMessage(100) } },
  async (api, option, text) => {
    const extraMs = settingsFor(option, { slower: 100, slowest: 250 })
    const usual = await hopsWith(api, 0)
    const slower = await hopsWith(api, extraMs)
    const hops = HOPS.map((kind, i) =>
      drawnStep(text.hops[kind](slower.doneAt[kind] - usual.doneAt[kind]), slower.doneAt[kind], progress =>
        twoNetworks(extraMs, usual.hops, slower.hops, i + 1, progress)
      )
    )
    const steps = [drawnStep(text.opening(extraMs), slower.start, () => oneMessage(extraMs)), ...hops]
    if (option === 'slower') steps.push(drawnStep(text.published, slower.doneAt.final, protocolSteps))
    return { steps, href: slower.href }
  }
)
