/**
 * Gives an outbox's queued actions and waiting submissions their nonces.
 *
 * An entry takes effect at most once, because it gets only one nonce. The node signs it without sending,
 * the store takes the signed entry unless another tab has committed first, and only then does the node
 * adopt and send it.
 */
import type { SigningRequest } from '#shared/apps/outbox'
import type { Status } from '#shared/views/status'
import { STOPPED } from '../failures.ts'
import type { NodeListeners } from '../nodeListeners.ts'
import type { SendingNode } from '../nodeSource.ts'
import { isRoomGone, roomLoss } from '../roomLoss.ts'
import { NONCE_UNKNOWN } from './earlierRun.ts'
import type { EarlierRun } from './earlierRun.ts'
import { adoptionsOf } from './journalSync.ts'
import type { OutboxEntry } from './outboxStore.ts'
import { needsRegistration, RegistrationWait } from './registrationWait.ts'
import type { OutboxReplica } from './replica.ts'
import { signingOrder } from './signingOrder.ts'
import type { WaitingSubmission, WaitingSubmissions } from './submissions.ts'

/**
 * The number of signed actions at which further ones wait. It fills two blocks, and leaves space in the
 * mempool for payments and a validator's heartbeats.
 */
const MAX_SIGNED_ACTIONS = 32

type Run = SendingNode

interface SignerHost {
  readonly listeners: Pick<NodeListeners<Run>, 'run'>
  readonly replica: OutboxReplica
  readonly submissions: WaitingSubmissions
  readonly earlierRun: EarlierRun | null
  readonly isStoreShared: boolean
  readonly isUrgent: (entry: OutboxEntry) => boolean
  /** Asks for another call of `signNext`. */
  readonly repeat: () => void
}

interface Candidate {
  entry: OutboxEntry
  request: SigningRequest
  submission?: WaitingSubmission
}

export class OutboxSigner {
  private readonly host: SignerHost
  /** Whether other nodes sign with this key, so that the node's journal alone cannot choose a nonce. */
  readonly isKeyShared: boolean
  readonly #registration = new RegistrationWait()

  constructor(host: SignerHost) {
    this.host = host
    this.isKeyShared = host.isStoreShared || host.earlierRun !== null
  }

  /** @returns false if the replica's commit has failed */
  async signNext(run: Run): Promise<boolean> {
    const { submissions } = this.host
    const status = run.status()
    const failure = roomLoss(status)
    if (failure !== null && isRoomGone(failure.code)) submissions.failAll(failure)
    const hasWaitedEnough = ({ isOverdue }: WaitingSubmission): boolean => isOverdue || failure !== null

    const lowestNonce = this.#lowestNonce(run)
    if (lowestNonce === null) {
      for (const { answer } of submissions.all.filter(hasWaitedEnough)) answer(failure ?? NONCE_UNKNOWN)
      return true
    }
    const due = needsRegistration(status) ? submissions.all.filter(hasWaitedEnough) : submissions.all
    const actions = failure === null ? this.#dueActions(status) : []
    if (this.isKeyShared) return this.#sign(run, withSubmissions(actions, due), lowestNonce)
    return this.#signAndSubmit(run, actions, due)
  }

  /** @returns null while a transaction of an earlier run may hold the next nonce */
  #lowestNonce(run: Run): number | null {
    const { earlierRun, replica, repeat } = this.host
    if (earlierRun === null) return replica.nextNonce
    if (earlierRun.lowestNonce === null) void earlierRun.check(run, repeat)
    return earlierRun.lowestNonce
  }

  #dueActions(status: Status): Candidate[] {
    const { open, signable } = this.host.replica
    if (signable.length === 0 || !this.#registration.isOver(status)) return []
    const signedSubmissions = open.filter(({ action }) => action === null)
    const window = MAX_SIGNED_ACTIONS + signedSubmissions.length
    const urgent = signable.filter(this.host.isUrgent)
    const next = signingOrder(urgent.length > 0 ? urgent : signable, open).slice(0, MAX_SIGNED_ACTIONS)
    return next.flatMap(entry => {
      const { action } = entry
      return action === null ? [] : { entry, request: { intent: { kind: 'post', ...action }, window } }
    })
  }

  /** A node that has its key to itself signs and stores a submission in one step, whatever its kind. */
  async #signAndSubmit(run: Run, actions: readonly Candidate[], due: readonly WaitingSubmission[]): Promise<boolean> {
    const firstSubmission = due[0]?.entry.number ?? Infinity
    const earlierActions = actions.filter(({ entry }) => entry.number < firstSubmission)
    if (!(await this.#sign(run, earlierActions, 0))) return false
    const nextAction = actions[earlierActions.length]?.entry.number ?? Infinity
    for (const { entry, intent, answer } of due) if (entry.number < nextAction) answer(run.submit(intent))
    if (nextAction !== Infinity) this.host.repeat()
    return true
  }

  async #sign(run: Run, candidates: readonly Candidate[], lowestNonce: number): Promise<boolean> {
    if (candidates.length === 0) return true
    const { listeners, replica, repeat } = this.host
    const requests = candidates.map(({ request }) => request)
    const results = await run.sign(requests, lowestNonce)
    if (!results.ok || listeners.run !== run) {
      // The actions wait for the node's next run.
      for (const { submission } of candidates) submission?.answer(results.ok ? STOPPED : results)
      return true
    }

    const signed: Candidate[] = []
    const refused: OutboxEntry[] = []
    for (const [i, candidate] of candidates.entries()) {
      const { entry, submission } = candidate
      const result = results.value[i] ?? null
      if (result === null) continue
      if (result.ok) signed.push({ ...candidate, entry: { ...entry, signed: result.value } })
      else if (submission === undefined) refused.push({ ...entry, outcome: { status: 'refused', failure: result } })
      else submission.answer(result)
    }
    const changed = [...signed.map(({ entry }) => entry), ...refused]
    if (changed.length === 0) return true
    if (!(await replica.commit(changed))) return false
    await this.#send(run, signed)
    // A refusal has left space for another action.
    if (refused.length > 0) repeat()
    return true
  }

  /** Lets the node adopt what it has just signed, and answers the submissions. */
  async #send(run: Run, signed: readonly Candidate[]): Promise<void> {
    const { replica, isStoreShared, repeat } = this.host
    const entries = signed.map(({ entry }) => entry)
    const firstNonce = entries[0]?.signed?.nonce
    if (firstNonce === undefined) return
    const isStored = replica.isStoreWorking
    const adopted = await run.adopt(adoptionsOf(entries), this.isKeyShared ? null : firstNonce)
    if (adopted.ok && !adopted.value) {
      // A full node has used the nonce meanwhile, as for a heartbeat. No other node has seen these
      // transactions, so they can be signed again.
      await replica.commit(entries.map(entry => ({ ...entry, signed: null })))
      return repeat()
    }
    // If this node has stopped, another tab or the next run finds them in the store.
    const willBeSent = adopted.ok || (isStoreShared && isStored)
    for (const { entry, submission } of signed) {
      if (submission === undefined || entry.signed === null) continue
      const { id } = entry.signed
      submission.answer(willBeSent ? { ok: true, value: isStored ? { id } : { id, isStored } } : STOPPED)
    }
  }
}

/** Places each submission before the first of its tab's actions that came after it. */
function withSubmissions(actions: readonly Candidate[], submissions: readonly WaitingSubmission[]): Candidate[] {
  const candidates = [...actions]
  for (const submission of submissions) {
    const { entry, intent } = submission
    const later = candidates.findIndex(other => other.entry.tab === entry.tab && other.entry.number > entry.number)
    candidates.splice(later === -1 ? candidates.length : later, 0, { entry, request: { intent }, submission })
  }
  return candidates
}
