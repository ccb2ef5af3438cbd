/** The scenes of part 6: real systems. */
import type { MerkleCheck, SimApi } from '#bridge/api'
import { realSystemsScenes } from '#app/i18n/course/scenes/realSystems'
import { finalBlocks, inOrder } from '../../finalBlocks'
import { crash, FERN, firstNodes, OTTER, QUARTZ, slow, WREN } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { recovery } from './drawings/checkpoint'
import { HOPS, oneMessage, protocolSteps, twoNetworks } from './drawings/delays'
import { aliceCorner, DRAWN_LEVELS, forgeBalances, ledgerAndPhone, wholePath } from './drawings/merkleTree'
import { rivals } from './rivals'
import { Round } from './round'
import { defineScene, drawnStep } from './story'
import type { Story } from './story'

/** Tells how a phone checks a Merkle proof. A proof has no clock, so every step is at time 0. */
export function merkleStory(check: MerkleCheck): Story {
  const text = realSystemsScenes['light-clients']
  const { accounts, computed: result, genuine: root } = check.steps.at(-1)!
  const hashes = check.steps.length - 1
  const wrong = check.steps.filter(({ computed, genuine }) => computed !== genuine).length
  const climbing = (from: number, to: number, progress: number): number => Math.round(from + (to - from) * progress)
  const steps = [
    drawnStep(text.opening(accounts), 0, () => ledgerAndPhone(accounts)),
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

export const lightClientsScene = defineScene(
  realSystemsScenes['light-clients'],
  { opening: { marks: ledgerAndPhone(1024) }, activity: forgeBalances },
  async (api, option) => {
    const check = await api.checkMerkleProof({ balance: 25, claimedBalance: 25 })
    // The start of a proof is the whole proof for a smaller ledger.
    const size = { large: Infinity, medium: 64, small: 8 }[option]!
    return merkleStory({ ...check, steps: check.steps.filter(({ accounts }) => accounts <= size) })
  }
)

export const forcedRecoveryScene = defineScene(
  realSystemsScenes['forced-recovery'],
  { opening: { marks: recovery({}) } },
  async (api, option, text) => {
    const run = await trialRun(api, 'forced-restart', option)
    const { round, sides, split } = rivals(run)
    const five = round.senders({ kind: 'vote', block: sides[0].block })
    const two = round.senders({ kind: 'vote', block: sides[1].block })
    const end = run.trace.until
    const fiveDoneAt = Math.max(...five.map(node => round.timeline.final.get(node)?.at ?? end))
    const steps = [
      drawnStep(text.opening(round.quorum), round.timeline.proposedAt, () => recovery({})),
      drawnStep(text.five, fiveDoneAt, () => recovery({ five })),
      drawnStep(text.two(two.length), round.arrivalOf({ kind: 'vote', block: sides[1].block }), () =>
        recovery({ five, two })
      )
    ]
    if (round.winners.length > 1)
      steps.push(
        drawnStep(text.checkpoint, end, () => recovery({ five, two, hasCheckpoint: true })),
        drawnStep(text.fork, end, () => recovery({ five, two, hasCheckpoint: true, ending: 'fork' }))
      )
    else {
      const missed = finalBlocks(run.trace, { since: split.at }).length
      steps.push(drawnStep(text.waiting(missed), end, () => recovery({ five, two, ending: 'waits' })))
    }
    return { steps, href: run.href }
  }
)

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
  const hops = HOPS.map(kind => ({
    messages: round
      .messages({ kind, block })
      .map(m => ({ ...m, sentAt: m.sentAt - start, arriveAt: m.arriveAt - start })),
    doneAt: doneAt[kind] - start
  }))
  return { hops, doneAt, start, href: momentHref(round, start) }
}

async function offlineStory(api: SimApi): Promise<Story> {
  const text = realSystemsScenes['real-protocols']
  const run = await simulate(api, '', { acts: [FERN, WREN, QUARTZ].map(node => crash(node, 0)) })
  const round = new Round(run, 1)
  const block = round.blockBy(OTTER)
  const built = run.trace.timelines.length - 1
  const steps = [
    round.step(text.offline, { at: round.timeline.proposedAt, show: 'block', blocks: [block] }),
    round.blockStep(text.reached, block),
    round.voteStep(text.noQuorum(round.senders({ kind: 'vote', block }).length), block),
    round.step(text.tentative(built), {
      at: run.trace.until,
      show: () => text.chains(built).map(each => ({ text: each }))
    })
  ]
  return { steps, href: momentHref(run, run.trace.until) }
}

export const messageDelaysScene = defineScene(
  realSystemsScenes['real-protocols'],
  { opening: { marks: oneMessage(100) } },
  async (api, option, text) => {
    const extraMs = { slower: 100, slowest: 250 }[option]
    if (extraMs === undefined) return offlineStory(api)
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
