/** The scenes of part 3: liveness. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { livenessScenes } from '#app/i18n/course/scenes/liveness'
import { EMPTY, member, portrait, stopwatch } from '#app/ui/drawing/figures'
import { arrow, fractionOf, label, MIDDLE, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks } from '#app/ui/drawing/marks'
import { dueAt } from '../../runDifference'
import { crash, equivocate, FERN, MOTH, OTTER, QUARTZ, slow, WREN } from '../../scriptedFaults'
import { finalSinceFault, messageRecords, momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { CRASHED, memberOf, situation, TIMEOUT_MS } from './cast'
import { comparing, panels } from './comparison'
import { ballot } from './drawings/ballot'
import type { Ballot } from './drawings/ballot'
import { chooseFaults, faultyVote, smallFaults } from './drawings/faults'
import type { Faults } from './drawings/faults'
import { inbox, smallWait, waitForBlock } from './drawings/waiting'
import type { Wait } from './drawings/waiting'
import { required } from './required'
import { FAULTY_HEIGHT, Round } from './round'
import { defineScene, drawnStep } from './story'
import type { StoryStep } from './story'

const { roles } = livenessScenes

/** Shows a stopwatch in the ring, which runs from when the round's block was due. */
function waitStep(round: Round, at: number, say: (ms: number) => string): StoryStep {
  const from = dueAt(round.trace, round.timeline)
  const step = round.step(say(at - from), { from, at })
  const watch = (waited: number): Marks => [
    stopwatch([MIDDLE, 176], waited / TIMEOUT_MS, 28),
    label([MIDDLE, 217], livenessScenes.waited(waited, waited >= TIMEOUT_MS), { isBold: true })
  ]
  return { ...step, frameAt: time => ({ ...step.frameAt(time), marks: watch(time - from) }) }
}

const firstVoteAt = (round: Round, block: number): number => round.firstMessage({ kind: 'vote', block }).sentAt

const crashedLeader = situation(5, node =>
  node === MOTH ? { role: roles.leader, isDown: true, chips: [CRASHED] } : {}
)

export const leaderFailure = defineScene(
  livenessScenes['leader-failure'],
  { opening: crashedLeader },
  async (api, option, text) => {
    const hasCrashed = option === 'crashed'
    const run = await simulate(api, '', { mode: 'leader', acts: [hasCrashed ? crash(MOTH) : slow(MOTH, 600)] }, 8500)
    const round = new Round(run, FAULTY_HEIGHT, { roles: { [MOTH]: roles.leader } })
    const due = dueAt(run.trace, round.timeline)
    const proposer = round.proposerOf(round.winner)
    const name = round.name(proposer)
    const later = new Round(run, FAULTY_HEIGHT, { roles: { [proposer]: roles.backup, [MOTH]: roles.leader } })
    const proposal = later.blockStep(text.backup(name), round.winner)
    const steps = [
      round.step(text.opening(round.height, hasCrashed), { at: due }),
      waitStep(round, hasCrashed ? proposal.from : (proposal.from + proposal.to) / 2, text.silence),
      proposer === MOTH ? { ...proposal, sentence: text.inTime(proposal.to - due) } : proposal,
      later.voteStep(text.quorum(name, round.quorum), round.winner),
      later.finalStep(text.final(name))
    ]
    return { steps, href: momentHref(run, proposal.from) }
  }
)

const protocolNames = livenessScenes['leader-or-lottery'].control.options
const withoutFern = { order: [FERN, MOTH, OTTER, WREN], hasCrashed: true }
const twoProtocols = panels('rows', [
  [protocolNames.leader, smallWait({ ...withoutFern, proposers: [] })],
  [protocolNames.all, smallWait({ ...withoutFern, proposers: [MOTH, OTTER, WREN] })]
])

const proposalRuns = defineScene(
  livenessScenes['leader-or-lottery'],
  { opening: { marks: twoProtocols } },
  async (api, option, text) => {
    const hasCrashed = option !== 'healthy'
    const hasLeader = option === 'leader'
    const mode = hasLeader ? 'leader' : 'lowestHash'
    const run = await simulate(api, '', { nodes: 4, mode, acts: hasCrashed ? [crash(FERN)] : [] }, 20_000)
    // A backup's block wins only at a height where the crashed node was ranked first.
    const shown = finalSinceFault(run.trace).find(({ rank }) => (hasCrashed ? rank > 0 : rank === 0))
    const { height, proposer, waitMs } = required(shown, 'a final block after the fault')
    const round = new Round(run, height)
    const first = hasCrashed ? FERN : proposer
    const due = dueAt(run.trace, round.timeline)
    const timeout = hasCrashed ? TIMEOUT_MS : 0
    const proposers = round.ranking.map(round.proposerOf)
    const atEnd = { order: [...new Set([first, ...proposers, ...round.nodes])], hasCrashed, proposers }
    const atStart = hasLeader ? { ...atEnd, proposers: [] } : atEnd
    const after = (elapsed: number): Wait => ({ elapsed, timeout, final: waitMs })
    const votes = { proposer, voters: round.senders({ kind: 'vote', block: round.blockBy(proposer) }) }

    const proposing = drawnStep(
      text.propose(proposers.length, round.nodes.length - 1),
      round.arrivalOf({ kind: 'block' }),
      () => waitForBlock(atEnd, after(hasLeader ? timeout : 0))
    )
    const waiting = drawnStep(text.wait(timeout, !hasLeader), firstVoteAt(round, round.blockBy(proposer)), progress =>
      waitForBlock(atStart, after(progress * timeout))
    )
    const inTurn = hasLeader ? [waiting, proposing] : [proposing, waiting]
    const steps = [
      drawnStep(text.opening(round.name(first), height, hasCrashed), due, () =>
        waitForBlock({ ...atEnd, proposers: [] }, after(0))
      ),
      ...(hasCrashed ? inTurn : [proposing]),
      drawnStep(text.final(waitMs, hasCrashed), round.settledAt, progress =>
        waitForBlock(atEnd, after(timeout + fractionOf(progress, 0, 0.3) * (waitMs - timeout)), votes)
      )
    ]
    const summary = drawnStep(text.summary(hasLeader, waitMs), round.settledAt, () => smallWait(atEnd, after(waitMs)))
    return { steps, summary, href: momentHref(run, waiting.to) }
  }
)
export const leaderOrLottery = comparing(proposalRuns, ['leader', 'all'], 'rows')

/** For each option, the fault of each node by its number. */
const FAULTS: Record<string, Faults> = {
  one: [undefined, 'crashed'],
  byzantine: [undefined, 'byzantine'],
  two: [undefined, 'crashed', undefined, 'crashed']
}
const faultNames = Object.entries(livenessScenes['fault-threshold'].control.options)
const threeNetworks = panels(
  'columns',
  faultNames.map(([option, name]) => [name, smallFaults(FAULTS[option] ?? [])])
)

const faultRuns = defineScene(
  livenessScenes['fault-threshold'],
  { opening: { marks: threeNetworks }, activity: chooseFaults },
  async (api, option, text) => {
    const faults = FAULTS[option] ?? []
    const isByzantine = faults.includes('byzantine')
    const faulty = faults.flatMap((fault, node) => (fault === undefined ? [] : node))
    const run = await simulate(api, '', {
      nodes: 4,
      acts: faulty.map(node => (isByzantine ? equivocate(node) : crash(node)))
    })
    const round = new Round(run, FAULTY_HEIGHT)
    const honest = round.nodes.filter(node => !faulty.includes(node))
    const votes = { kind: 'vote', block: round.bestBlock, from: honest, to: honest } as const
    const voters = round.senders(votes)
    const isFinal = round.winners.length > 0
    const steps = [
      drawnStep(text.opening(round.name(faulty), isByzantine, round.quorum), round.timeline.proposedAt, () =>
        faultyVote(faults, [], 1)
      ),
      drawnStep(text.result(voters.length, isFinal, isByzantine), round.settledAt, progress =>
        faultyVote(faults, voters, fractionOf(progress, 0, 0.7), progress < 1 ? undefined : isFinal)
      )
    ]
    const summary = drawnStep(text.summary(faulty.length, isByzantine, isFinal), round.settledAt, () =>
      smallFaults(faults, { voters, isFinal })
    )
    return { steps, summary, href: momentHref(run, round.arrivalOf(votes)) }
  }
)
export const faultThreshold = comparing(faultRuns, Object.keys(FAULTS), 'columns')

/** The period in which the two runs of "Slow or dead?" are compared. It ends after Fern's first late messages. */
const COMPARED_MS = { from: 4000, to: 12_500 }
const fernNames = livenessScenes['slow-or-dead'].control.options
const fernAmongOthers = (fault: 'crashed' | 'slow'): Marks => [
  member([0, -76], memberOf(FERN, fault), 46),
  arrow([0, -14], [0, 24], EMPTY),
  [MOTH, OTTER, WREN, QUARTZ].map((node, i) =>
    portrait(placeInGrid([0, 74], { count: 4, columns: 2, pitch: [50, 46] }, i), memberOf(node), 34)
  )
]
const twoFerns = panels('columns', [
  [fernNames.crashed, fernAmongOthers('crashed')],
  [fernNames.slow, fernAmongOthers('slow')]
])

const silenceRuns = defineScene(
  livenessScenes['slow-or-dead'],
  { opening: { marks: twoFerns } },
  async (api, option, text) => {
    const hasCrashed = option === 'crashed'
    const run = await simulate(api, '', { acts: [hasCrashed ? crash(FERN) : slow(FERN, 6000)] })
    const round = new Round(run, FAULTY_HEIGHT, { hasClock: true })
    const turn = new Round(run, FAULTY_HEIGHT + 1, { hasClock: true })
    const nodes = round.nodes.filter(node => node !== FERN)
    const late = round.messages({ kind: 'block', from: FERN })
    const endAt = late.length > 0 ? Math.max(...late.map(({ arriveAt }) => arriveAt)) : run.trace.until
    const steps = [
      round.step(text.opening(hasCrashed), { at: round.timeline.proposedAt }),
      round.step(text.missing(round.height), {
        send: { kind: 'vote', from: nodes, to: nodes },
        show: (node, time) => [
          { seats: { voters: round.received('vote', round.winner, node, time), needed: round.nodes.length } }
        ],
        nodes
      }),
      waitStep(turn, firstVoteAt(turn, turn.winner), ms => text.timeout(turn.height, ms)),
      round.step((late.length > 0 ? text.alive : text.unknown)(endAt), {
        send: { kind: 'block', from: FERN },
        at: endAt,
        show: (node, time) => [{ text: text.verdict(late.some(m => m.to === node && m.arriveAt <= time)) }],
        nodes
      })
    ]
    const { from, to } = COMPARED_MS
    const received = messageRecords(run.trace).filter(
      m => m.to === MOTH && m.fate === 'arrived' && m.arriveAt >= from && m.arriveAt <= to
    )
    const summary = drawnStep(text.summary(late.length > 0), endAt, () => inbox(received, from, to))
    return { steps, summary, href: momentHref(run, endAt) }
  }
)
export const slowOrDeadScene = comparing(silenceRuns, ['crashed', 'slow'], 'rows')

const { stances } = pictureText
const dislikedBlock = ballot({
  candidates: [{ proposer: WREN, voters: [] }],
  says: node => (node === MOTH || node === FERN ? stances.critic : stances.loyal)
})

export const vetoScene = defineScene(
  livenessScenes.veto,
  { opening: { marks: dislikedBlock } },
  async (api, option, text) => {
    const run = await trialRun(api, 'veto-for-ever', option)
    const round = new Round(run, 1)
    const best = round.bestBlock
    const second = required(round.ranking[1], 'a second proposal')
    const name = round.name(round.proposerOf(best))
    const critics = round.senders({ kind: 'vote', block: second })
    const loyal = round.nodes.filter(node => !critics.includes(node))

    function ballotAt(time: number): Ballot {
      const votersFor = (block: number) => round.senders({ kind: 'vote', block, where: ({ sentAt }) => sentAt <= time })
      const shown = votersFor(second).length > 0 ? [best, second] : [best]
      return {
        candidates: shown.map(block => ({ proposer: round.proposerOf(block), voters: votersFor(block) })),
        says(node) {
          if (loyal.includes(node)) return stances.loyal
          return votersFor(best).includes(node) ? stances.givesIn : stances.critic
        }
      }
    }
    function votes(sentence: string, block: number, from: number[]): StoryStep {
      const at = round.arrivalOf({ kind: 'vote', block, from })
      return drawnStep(sentence, at, progress => ballot(ballotAt(at), fractionOf(progress, 0, 0.6)))
    }

    const opening = round.blockStep(text.opening(name, round.name(critics)), best)
    const steps = [
      drawnStep(opening.sentence, opening.to, () => ballot(ballotAt(0))),
      votes(text.loyal(round.name(loyal), round.quorum), best, loyal),
      votes(text.critics(round.name(critics), round.name(round.proposerOf(second))), second, critics)
    ]
    const lateVotes = { kind: 'vote', block: best, from: critics } as const
    const [givingIn] = round.messages(lateVotes)
    if (givingIn) {
      const at = round.arrivalOf(lateVotes)
      steps.push(
        drawnStep(text.limit(givingIn.sentAt - opening.from, round.name(critics)), at, () => ballot(ballotAt(at)))
      )
    }
    const ending = { isFinal: round.winners.length > 0, at: round.settledAt }
    const verdict = ending.isFinal ? text.final(name) : text.deadlock(ending.at)
    steps.push(drawnStep(verdict, ending.at, () => ballot({ ...ballotAt(ending.at), ending })))
    return { steps, href: run.href }
  }
)
