/** The scene and the second question's story of the lesson about commit votes. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/safety'
import { safetyScenes } from '#app/i18n/course/scenes/safety'
import { RIVAL_COLOURS } from '#app/ui/drawing/figures'
import { finalBlocks, inOrder } from '#app/lab/finalBlocks'
import { firstNodes } from '#app/lab/scriptedFaults'
import { trialRun } from '../flawedRuleExperiment.ts'
import { colourOf } from './cast.ts'
import { repairing } from './comparison.ts'
import { inTwoQuorums, smallVoteTable, voteTable } from './drawings/voteTable.ts'
import type { Row, VoteTable } from './drawings/voteTable.ts'
import { required } from './required.ts'
import { Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = safetyScenes['two-phases']
const captions = pictureText.voteTable

/** A block at the first height is named after the number of its proposer. */
const lookOf = (proposer: number) => ({ colour: colourOf(proposer), name: 'ABCD'.charAt(proposer) })
/** The later block that gets the commit votes. */
const LATER = { colour: RIVAL_COLOURS[0], name: 'E' }

const emptyRows: Row[] = firstNodes(4).map(node => ({ ...lookOf(node), voters: [] }))
const lookIn = (round: Round, block: number) => lookOf(round.proposerOf(block))
const tableStep = (sentence: string, at: number, table: VoteTable): StoryStep =>
  drawnStep(sentence, at, () => voteTable(table))

/** The nodes that have cast a vote of this kind for the block by this time, earliest first. */
function castBy(round: Round, kind: 'vote' | 'final', block: number, time = Infinity): number[] {
  const sent = round.messages({ kind, block, where: ({ sentAt }) => sentAt <= time })
  return [...new Set(sent.map(({ from }) => from))]
}

const bothPhases = (round: Round, block: number, time: number): Row => ({
  ...lookIn(round, block),
  voters: castBy(round, 'vote', block, time),
  committers: castBy(round, 'final', block, time)
})

function onePhase(round: Round): Omit<Story, 'href'> {
  const { winner, winners, quorum, settledAt } = round
  const rival = required(winners[1], 'a second final block')
  /** Each node's first vote is for its own block. Only the final blocks have second votes too. */
  const rowsWith = (finals: readonly number[]): Row[] =>
    round.nodes.map(node => {
      const block = round.blockBy(node)
      if (!finals.includes(block)) return { ...lookOf(node), voters: [node] }
      return { ...lookOf(node), voters: castBy(round, 'vote', block), isFinal: true }
    })
  const secondVoters = (block: number): string =>
    round.name(round.senders({ kind: 'vote', block }).filter(node => node !== round.proposerOf(block)))
  const splitAt = round.arrivalOf({ kind: 'vote', where: ({ from, block }) => block === round.blockBy(from) })
  const decider = required(inOrder(round.timeline.final)[0], 'a finalising node')
  const finalRows = rowsWith(winners).filter(({ isFinal }) => isFinal)
  const twice = inTwoQuorums(finalRows)
  const steps = [
    tableStep(text.opening(quorum), round.timeline.proposedAt, { rows: emptyRows }),
    tableStep(text.splitVote(quorum), splitAt, { rows: rowsWith([]), caption: [captions.split(quorum), 'muted'] }),
    tableStep(
      text.firstQuorum(secondVoters(winner), lookIn(round, winner).name, round.name(decider.node)),
      decider.at,
      {
        rows: rowsWith([winner]),
        hasTimedOut: true,
        caption: [captions.onePhaseRule(quorum), 'muted']
      }
    ),
    tableStep(text.fork(secondVoters(rival), lookIn(round, rival).name, round.name(twice)), settledAt, {
      rows: rowsWith(winners),
      hasTimedOut: true,
      caption: [captions.fork(round.name(twice)), 'fork']
    })
  ]
  return { steps, summary: drawnStep(text.summary(true), settledAt, () => smallVoteTable(finalRows)) }
}

/** The first height gets too few commit votes, so its block becomes final together with a descendant that has them. */
function settlement(round: Round) {
  const { finalAt } = required(finalBlocks(round.trace)[0], 'a final block')
  const descendant = required(finalBlocks(round.trace, { until: finalAt }).at(-1), 'a final descendant')
  const later = new Round(round, descendant.height)
  const loser = inOrder(round.timeline.notarised).find(({ block }) => block !== round.winner)
  const parent = lookIn(round, round.winner)
  const rival = lookIn(round, required(loser, 'a second notarised block').block)
  const row: Row = { ...bothPhases(later, later.winner, later.settledAt), ...LATER }
  return { later, row, parent, rival, chain: { parent, rival } }
}

function twoPhases(round: Round): Omit<Story, 'href'> {
  const { quorum, nodes } = round
  const { later, row, parent, rival, chain } = settlement(round)
  const revotedAt = Math.max(...inOrder(round.timeline.notarised).map(({ at }) => at))
  const revoted = nodes
    .map(node => bothPhases(round, round.blockBy(node), revotedAt))
    .map((each): Row => (each.voters.length >= quorum ? { ...each, isFinal: false } : each))
  const rivals = revoted.filter(({ isFinal }) => isFinal === false)
  const steps = [
    tableStep(text.secondPhase(quorum), round.timeline.proposedAt, {
      rows: emptyRows.map(empty => ({ ...empty, committers: [] })),
      caption: [captions.commitRule(quorum), 'muted']
    }),
    tableStep(text.noCommit([parent.name, rival.name].sort()), revotedAt, {
      rows: revoted,
      caption: [captions.forfeited, 'good']
    }),
    tableStep(text.laterBlock(parent.name, LATER.name), later.arrivalOf({ kind: 'vote' }), {
      rows: [{ ...row, committers: [] }],
      chain,
      caption: [captions.eitherParent(parent.name, rival.name), 'muted']
    }),
    tableStep(text.agreed(LATER.name, parent.name, rival.name), later.settledAt, {
      rows: [{ ...row, isFinal: true }],
      chain,
      caption: [captions.oneChain, 'good']
    })
  ]
  return { steps, summary: drawnStep(text.summary(false), revotedAt, () => smallVoteTable(rivals)) }
}

const phaseRuns = defineScene(text, { opening: { marks: voteTable({ rows: emptyRows }) } }, async (api, option) => {
  const run = await trialRun(api, 'revote-without-lock', option)
  const round = new Round(run, 1)
  return { ...(option === 'sound' ? twoPhases(round) : onePhase(round)), href: run.href }
})
export const twoPhasesScene = repairing(phaseRuns, ['written', 'sound'], 'columns')

/** Tells how two nodes that restart remember their votes, and so keep a rival block from becoming final. */
export async function storedVotesStory(api: SimApi): Promise<Story> {
  const run = await trialRun(api, 'votes-not-persisted', 'sound')
  const round = new Round(run, 1)
  const { winner, settledAt } = round
  const { row, parent, rival, chain } = settlement(round)
  const rowsAt = (time: number): Row[] => round.ranking.map(block => bothPhases(round, block, time))
  const outages = run.script.acts.flatMap(act => (act.do === 'off' ? act : []))
  const crashedAt = Math.min(...outages.map(({ at }) => at))
  const crashed = outages.flatMap(({ at, node }) => (at === crashedAt ? node : []))
  const commit = round.firstMessage({ kind: 'final', block: winner })
  const rivalCommit = round.firstMessage({ kind: 'final', where: ({ block }) => block !== winner })
  const voters = round.name(round.senders({ kind: 'vote', block: winner }))
  const pauseMs = settledAt - round.timeline.proposedAt
  const steps = [
    tableStep(text.stored(voters, parent.name, round.name(commit.from)), commit.sentAt, {
      rows: rowsAt(commit.sentAt),
      caption: [captions.stored, 'muted']
    }),
    tableStep(text.crashed(round.name(crashed)), crashedAt, {
      rows: rowsAt(crashedAt),
      crashed,
      caption: [captions.stored, 'muted']
    }),
    tableStep(text.remembered(rival.name, parent.name), rivalCommit.sentAt, {
      rows: rowsAt(rivalCommit.sentAt).map(each => ({ ...each, isFinal: false })),
      caption: [captions.remembered(parent.name), 'good']
    }),
    tableStep(text.paused(pauseMs, parent.name), settledAt, {
      rows: [{ ...row, isFinal: true }],
      chain,
      caption: [captions.paused(pauseMs), 'warn']
    })
  ]
  return { steps, href: run.href }
}
