/**
 * Explains why a block won, lost or is not final yet, from the block, its votes and the proposer
 * ranking at its height.
 */
import type { BlockDetail, BlockView, SignatureView } from '#shared/views/chain'
import type { FamilyRules, RoomRules } from '#shared/views/room'
import type { Status } from '#shared/views/status'
import { byCheckpointText } from '../../i18n/chain/finalisedBy.ts'
import { anchorText } from '../../i18n/room/anchor.ts'
import { whyText } from '../../i18n/room/why.ts'
import { displayStatus } from '../chain/blockStatus.ts'
import { familyText } from '../../ui/familyText.ts'
import type { ProposerRanking } from '../../session/proposerRanking.ts'
import { hasVoted } from '../chain/voteSummary.ts'
import { winnerText, type Viewer } from '../chain/winnerText.ts'
import type { Answer, StepParticipant, Step } from './answer.ts'
import { AWAITED_ANCHOR } from './explainAnchor.ts'
import { missingVoters, type AbsenceFacts } from './missingVoters.ts'

const text = whyText.block

export interface BlockFacts extends AbsenceFacts {
  block: BlockView
  room: Pick<RoomRules, 'authority' | 'recovery' | 'leakAfter'> | null
  /**
   * The block's certificates and ranked proposers, as far as this node has them. Null if the node
   * stores no blocks.
   */
  detail: Pick<BlockDetail, 'candidates' | 'validators' | 'notarisation' | 'finalisation'> | null
  /** The proposer ranking that this node observed during the round. */
  line: ProposerRanking | null
  rules: FamilyRules
  /** The block that became final at this height, if there is one. */
  winningBlock: BlockView | null
  quorum: Status['quorum'] | null
  anchor?: Status['anchor']
  /** Whether this is a live room. Only then is the user's agent called "you". */
  live: boolean
  viewer?: Viewer
}

/** Returns the smallest weight that is more than two thirds of `total`. */
export const quorumOf = (total: number): number => Math.floor((2 * total) / 3) + 1

export function explainBlock(facts: BlockFacts): Answer {
  const { block, winningBlock, live, agents } = facts
  const line = candidatesOf(facts)
  const isMine = (key: string) => live && agents.some(agent => agent.mine && agent.publicKey === key)
  const mine = isMine(block.proposer)
  const name = block.proposerName
  const status = displayStatus(block, line)
  const first = proposalSteps(facts, mine)
  if (status === 'fault')
    return {
      question: text.lost(name, mine),
      sentence: text.twice(name, mine),
      steps: [{ state: 'done', title: text.twiceNote }],
      help: null
    }
  if (status === 'stale') {
    const title =
      winningBlock === null ? text.uncounted : text.other(winningBlock.proposerName, isMine(winningBlock.proposer))
    const sentence = winningBlock === null ? title : winnerText(line, winningBlock, facts.rules, live, facts.viewer)
    return {
      question: text.lost(name, mine),
      sentence,
      steps: [...first, { state: 'done', title, text: text.one }],
      help: null
    }
  }
  if (block.checkpointHeight !== undefined) {
    const sentence = byCheckpointText.title(block.checkpointHeight)
    return {
      question: text.won(name, mine),
      sentence,
      steps: [...first, { state: 'done', title: text.byCheckpoint, text: byCheckpointText.note }],
      help: null
    }
  }
  if (status === 'final')
    return {
      question: text.won(name, mine),
      sentence: winnerText(line, block, facts.rules, live, facts.viewer),
      steps: [...first, ...finalitySteps(facts)],
      help: null
    }
  const pending = facts.anchor === 'awaited' && !facts.isCut ? AWAITED_ANCHOR : explainPending(facts, first)
  return { question: text.waits(name, mine), ...pending }
}

const candidatesOf = ({ detail, line }: BlockFacts) =>
  detail !== null && detail.candidates.length > 0 ? detail.candidates : (line?.candidates ?? [])

/**
 * Returns the opening steps of an answer: which nodes proposed a block, and how this proposer
 * ranked.
 */
function proposalSteps(facts: BlockFacts, mine: boolean): Step[] {
  const { block, rules } = facts
  const line = candidatesOf(facts)
  const sent = line.filter(({ hash }) => hash !== null)
  const familyStrings = familyText(rules, line)
  const faces = sent.map(({ proposer, name }): StepParticipant => ({
    publicKey: proposer,
    name,
    note: null,
    done: proposer === block.proposer,
    here: true
  }))
  const place = familyStrings.places ? text.place(block.proposerName, mine, block.rank) : familyStrings.rule
  return [
    {
      state: 'done',
      // In a large room, most proposers do not send their blocks.
      title:
        sent.length > 1 && sent.length < line.length
          ? text.received(sent.length)
          : text.sent(sent.length, block.proposerName, mine),
      ...(sent.length > 1 ? { text: text.offer, faces } : {})
    },
    {
      state: 'done',
      title: place,
      ...(familyStrings.places ? { text: familyStrings.rule } : {}),
      ...(line.length > 0 ? { numbers: 'line' as const } : {})
    }
  ]
}

const facesOf = (signatures: readonly Pick<SignatureView, 'voter' | 'name'>[] = []): Pick<Step, 'faces'> =>
  signatures.length === 0
    ? {}
    : {
        faces: signatures.map(({ voter, name }) => ({
          publicKey: voter,
          name,
          note: whyText.voted,
          done: true,
          here: true
        }))
      }

/** Lists what can undo a final block in this room, other than a Byzantine third. */
function exceptionsOf({ authority, leakAfter }: NonNullable<BlockFacts['room']>): string[] {
  const exceptions = [
    ...(authority === null ? [] : [text.exceptions.authority]),
    ...(leakAfter === null ? [] : [text.exceptions.leak])
  ]
  return exceptions.length === 0 ? [] : [text.exceptions.intro, ...exceptions]
}

/** Whether a final block needed the anchor's vote. Without its certificate, the anchor's present state decides. */
function isAnchoredBlock({ anchor, detail, room }: BlockFacts): boolean {
  if (anchor === undefined) return false
  const signatures = detail?.finalisation?.signatures
  return signatures?.some(({ voter }) => voter === room?.authority?.publicKey) ?? anchor !== 'handed-over'
}

/** Returns the steps from the first vote on a final block to its finality. */
function finalitySteps(facts: BlockFacts): Step[] {
  const { block, detail, live, room } = facts
  const end = (note: string): Step => ({
    state: 'done',
    title: text.final,
    text: [note, ...(live && room !== null ? exceptionsOf(room) : [])].join(' ')
  })
  const proof = detail?.finalisation?.height === block.height ? detail.finalisation : null
  const signer = proof?.signatures.length === 1 && proof.weight === proof.totalWeight ? proof.signatures[0]! : null
  const guarantee = isAnchoredBlock(facts) ? `${anchorText.rule} ${anchorText.term}` : text.finalNote
  if (signer === null && block.totalWeight !== 1) return [firstPhaseStep(facts), commitStep(facts), end(guarantee)]
  const isUser = live && signer !== null && signer.voter === facts.viewer?.me
  return [
    { state: 'done', title: text.sole(signer?.name ?? null, isUser), text: text.soleNote },
    end(text.soleFinalNote)
  ]
}

/** Describes the notarisation. It gives a count only if this node has the certificate. */
function firstPhaseStep({ detail }: BlockFacts): Step {
  const proof = detail?.notarisation ?? null
  if (proof === null || proof.weight < quorumOf(proof.totalWeight))
    return { state: 'done', title: text.firstPhaseUnseen, text: text.quorumNote }
  // A certificate ends at the first quorum. The block's page also counts the votes that came later.
  const voters = (detail?.validators ?? []).filter(hasVoted)
  const weight = voters.reduce((sum, each) => sum + each.weight, 0)
  const signers =
    weight > proof.weight ? voters.map(({ publicKey, name }) => ({ voter: publicKey, name })) : proof.signatures
  return {
    state: 'done',
    title: text.firstPhase(Math.max(weight, proof.weight), proof.totalWeight),
    text: text.firstPhaseNote(quorumOf(proof.totalWeight), proof.totalWeight),
    ...facesOf(signers)
  }
}

/** Describes the votes in a final block's finalisation certificate. */
function commitStep({ block, detail }: BlockFacts): Step {
  const proof = detail?.finalisation ?? null
  if (proof !== null && proof.height > block.height)
    return { state: 'done', title: text.countedLater(proof.height), text: text.countedNote, numbers: 'votes' }
  const [weight, total] =
    proof === null ? [block.finalisedWeight, block.totalWeight] : [proof.weight, proof.totalWeight]
  if (weight < quorumOf(total)) return { state: 'done', title: text.uncountedCommit, text: text.uncountedNote }
  return {
    state: 'done',
    title: text.counted(weight, total),
    text: text.countedNote,
    numbers: 'votes',
    ...facesOf(proof?.signatures)
  }
}

function explainPending(facts: BlockFacts, first: readonly Step[]): Omit<Answer, 'question'> {
  const { block, quorum } = facts
  const isStuck = quorum !== null && quorum.present < quorum.needed
  // A block above a stalled height gets no votes, and its validator set may not be known yet. For
  // such a block, report the validator weight that is online now.
  const isAhead =
    quorum !== null && (block.totalWeight === 0 || (block.status === 'tentative' && block.notarisedWeight === 0))
  const all = isAhead ? quorum.weight : block.totalWeight
  const need = quorumOf(all)
  const won = !isAhead && block.notarisedWeight >= need
  const have = isAhead ? quorum.present : won ? block.finalisedWeight : block.notarisedWeight
  const { faces, help } = missingVoters(facts)
  const votes: Step = {
    state: 'missing',
    title: isAhead ? whyText.room.here(have, all) : text.notYet(won ? 'Second' : 'First', have, all, need),
    numbers: 'votes',
    ...(won || isAhead ? { text: won ? text.second : text.inTurn } : {}),
    ...(isStuck ? { faces } : {})
  }
  const phases: Step[] = won
    ? [firstPhaseStep(facts), votes]
    : [votes, { state: 'later', title: text.secondPhase, text: text.countedNote }]
  return {
    sentence: have >= need ? (isAhead ? text.withNext : text.second) : text.notYetSentence(need - have, need, all),
    steps: [...first, ...phases, { state: 'later', title: text.then, text: won ? text.withNext : text.thenNote }],
    help: isStuck && (facts.isCut || facts.anchor !== 'seated') ? help : null
  }
}
