/**
 * Answers alliance offers for a node without a user: a server, a bot or a simulated student.
 * The answers are ordinary transactions without a fee. In a room with backing, the node also ends
 * its alliances with members who have left.
 */
import type { TransactionIntent } from '#shared/api'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { MAX_ALLIANCES } from '#core/limits'
import { AGENT_ACTIVE, ALLIANCE_OFFERED } from '#core/schema'
import type { AgentRecord, AllianceRecord } from '#core/schema'
import { OFFER_BLOCKS } from '#core/state/alliances'
import type { WorldState } from '#core/state/worldState'
import { TX_ALLIANCE_BREAK, TX_ALLIANCE_SIGN } from '#core/transactions/dispatcher'
import type { NodeCore } from '../../full/nodeCore.ts'
import { abandonedAlliances } from '../../social/departures.ts'
import { judgeOffer } from '../../social/offerRule.ts'
import type { OfferVerdict } from '../../social/offerRule.ts'
import { nameOf } from '../../queries/agentName.ts'

/**
 * The maximum number of offers answered at a time. The next answers wait until these are in a
 * block, so a flood of offers cannot crowd out the node's other transactions.
 */
export const MAX_PENDING_ANSWERS = 4
/** The maximum number of recent records searched for offers, which bounds the work per block. */
const MAX_SEARCHED_OFFERS = 512

interface ResponderHost {
  readonly core: NodeCore
  submit(intent: TransactionIntent): Promise<{ ok: boolean }>
  log(text: string): void
}

/** Returns why the node's character declines an offer whatever its terms, or null. */
type Objection = (record: AllianceRecord) => string | null

interface Answer {
  intents: TransactionIntent[]
  logLine: string
}

export class OfferResponder {
  readonly host: ResponderHost
  readonly objectionTo: Objection
  #headHash = ''
  #isSending = false

  constructor(host: ResponderHost, objectionTo: Objection) {
    this.host = host
    this.objectionTo = objectionTo
  }

  /** Call this after each input. It looks for offers once per head block. */
  follow(): void {
    const { core } = this.host
    const { hash, height, state } = core.head()
    if (this.#isSending || hash === this.#headHash || state === null || core.syncTarget > height + 1) return
    this.#headHash = hash
    const own = state.agent(core.publicKey)
    if (own?.status !== AGENT_ACTIVE || hasPendingAnswer(core, own)) return
    const farewells = farewellsAt(core, state, own)
    const answers = farewells.length > 0 ? farewells : answersAt(core, state, own, this.objectionTo)
    if (answers.length > 0) void this.#send(answers)
  }

  /** An answer that is rejected or lost is sent again, because its offer is still open. */
  async #send(answers: readonly Answer[]): Promise<void> {
    this.#isSending = true
    try {
      for (const { intents, logLine } of answers) {
        for (const intent of intents) if (!(await this.host.submit(intent)).ok) return
        this.host.log(logLine)
      }
    } finally {
      this.#isSending = false
    }
  }
}

function hasPendingAnswer({ mempool }: NodeCore, own: AgentRecord): boolean {
  return mempool
    .of(own.publicKey)
    .some(({ kind, nonce }) => nonce >= own.nonce && (kind === TX_ALLIANCE_SIGN || kind === TX_ALLIANCE_BREAK))
}

/** These come before any answer, which may need one of the places that they free. */
function farewellsAt(core: NodeCore, state: WorldState, own: AgentRecord): Answer[] {
  return abandonedAlliances(state, core.genesis, own)
    .slice(0, MAX_PENDING_ANSWERS)
    .map(({ id, status, offer }) => {
      const isOffer = status === ALLIANCE_OFFERED
      const names = offer.members.filter(key => !equalBytes(key, own.publicKey)).map(key => nameOf(core, key))
      return {
        intents: [{ kind: isOffer ? 'decline-alliance' : 'break-alliance', alliance: toHex(id) }],
        logLine: `${isOffer ? 'Withdrew the offer to' : 'Ended the alliance with'} ${names.join(', ')}, who left the room.`
      }
    })
}

/** Acceptances come first, so that unacceptable offers cannot delay them. */
function answersAt(core: NodeCore, state: WorldState, own: AgentRecord, objectionTo: Objection): Answer[] {
  const offers = unansweredOffers(state, own.publicKey)
  if (offers.length === 0) return []
  let held = own.alliances.flatMap(id => state.alliance(id) ?? []).sort((a, b) => a.number - b.number)
  const acceptances: Answer[] = []
  const refusals: Answer[] = []
  for (const record of offers) {
    if (acceptances.length === MAX_PENDING_ANSWERS) break
    const objection = objectionTo(record)
    const verdict: OfferVerdict = objection === null ? judgeOffer(record, held) : { accept: false, reason: objection }
    const alliance = toHex(record.id)
    const subject = `an alliance offer from ${nameOf(core, record.offer.proposer)}`
    if (!verdict.accept) {
      const logLine = `Declined ${subject}, because ${verdict.reason}.`
      refusals.push({ intents: [{ kind: 'decline-alliance', alliance }], logLine })
      continue
    }
    const { replaces } = verdict
    const intents: TransactionIntent[] = [{ kind: 'accept-alliance', alliance }]
    if (replaces !== null) intents.unshift({ kind: 'break-alliance', alliance: toHex(replaces.id) })
    const logLine = `Accepted ${subject}${replaces === null ? '' : ', and ended an older alliance to make room'}.`
    acceptances.push({ intents, logLine })
    held = [...held.filter(other => other !== replaces), record]
  }
  return [...acceptances, ...refusals].slice(0, MAX_PENDING_ANSWERS)
}

/** Returns the open offers that lack this agent's signature, oldest first. */
function unansweredOffers(state: WorldState, publicKey: Uint8Array): AllianceRecord[] {
  const { allianceCount, alliances } = state.view.social
  const found: AllianceRecord[] = []
  for (let number = allianceCount - 1; number >= Math.max(0, allianceCount - MAX_SEARCHED_OFFERS); number--) {
    const stored = alliances.getReadonly(number % MAX_ALLIANCES)
    if (stored.offeredAt + OFFER_BLOCKS <= state.height) break
    if (stored.status !== ALLIANCE_OFFERED) continue
    const record = stored.toValue()
    const position = record.offer.members.findIndex(member => equalBytes(member, publicKey))
    if (position >= 0 && (record.signed & (1 << position)) === 0) found.push(record)
  }
  return found.reverse()
}
