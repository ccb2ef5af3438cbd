/**
 * One simulated student: a full node with its own key, database and libp2p peer. It reports to the
 * class and obeys the teacher's commands as a student's page does, but answers no questions.
 */
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClassMessage } from '#shared/classroom/classCall'
import type { Hex } from '#shared/hex'
import { classMessageHash } from '#classHost/classSigning'
import { createSigner } from '#core/crypto/ed25519'
import type { Signer } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { studentReportOf } from '#classHost/studentReport'
import { StoreError } from '#node/ports'
import type { Identity } from '#node/ports'
import { NetworkFaultInjector } from '#classHost/runtime/networkFaultInjector'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { createTabNetwork } from '#platform/libp2p/tabNode'
import { openLevelStore } from '#platform/server/levelStore'
import { systemClock } from '#platform/systemClock'
import { sayGoodbye } from '#platform/network/sayGoodbye'
import { loadFastVrf } from '../../node/fastVrf.ts'
import { version } from '../../packageFiles.ts'
import type { StudentRoom, StudentUpdate } from './threadMessages.ts'

/** How long a leaving student tries to reach the authority, which may be restarting. */
const GOODBYE_TIMEOUT_MS = 20_000

/** How often a student reports to the class, the same as a student's page. */
const REPORT_INTERVAL_MS = 1000
/**
 * The number of blocks for which a recalled student votes before it leaves again. A restarted
 * authority ignores goodbyes for up to three epochs (see `AbstentionLedger`).
 */
const RECALL_BLOCKS = 8

/** All students of a thread share one cache, so each signature is verified only once. */
const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

type Ask = (message: ClassMessage) => Promise<StudentUpdate>

export class SimulatedStudent {
  readonly room: StudentRoom
  readonly node: NodeRuntime
  readonly signer: Signer
  readonly injector: NetworkFaultInjector
  #token: string | null = null
  #isVolunteering = false

  private constructor(room: StudentRoom, node: NodeRuntime, signer: Signer, injector: NetworkFaultInjector) {
    this.room = room
    this.node = node
    this.signer = signer
    this.injector = injector
  }

  /**
   * Starts the student's node. Votes are stored on disk before they are signed (R6), so the node
   * can be restarted after a crash. It needs no watermark file, because its key exists only in the
   * database that records its votes.
   * @param fresh the identity of a new student, or null to restart a stored one
   */
  static async open(room: StudentRoom, publicKey: Hex, fresh: Identity | null): Promise<SimulatedStudent> {
    const store = await openLevelStore(join(room.folder, publicKey), null)
    try {
      const identity = await store.identity(() => {
        if (fresh === null) throw new StoreError('damaged', 'its database holds no key')
        return fresh
      })
      const network = await createTabNetwork({
        secretKey: identity.secretKey,
        networkId: room.networkId,
        relays: room.relays,
        webrtc: null,
        rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
      })
      // A pause changes the clock, so each node needs its own.
      const clock = { ...systemClock }
      const runtime = await NodeRuntime.open({
        store,
        network,
        identity,
        genesis: room.genesis,
        role: 'full',
        isUnattended: true,
        clock,
        verifier: { verifyAll: async checks => checks.map(check => verifier.verify(check)) },
        fastSign: nodeFastSign,
        fastVrf: await loadFastVrf(),
        version
      })
      runtime.setVisible(false)
      const signer = createSigner(identity.secretKey, nodeFastSign)
      const injector = new NetworkFaultInjector({ network, runtime, clock, signer: async () => signer }, check =>
        verifier.verify(check)
      )
      return new SimulatedStudent(room, runtime, signer, injector)
    } catch (error) {
      await store.close()
      throw error
    }
  }

  /** Volunteers for the Byzantine experiment with the next report. */
  volunteer(): void {
    this.#isVolunteering = true
  }

  /** Takes part in the class until `dismissed` is aborted. */
  async attend(ask: Ask, dismissed: AbortSignal): Promise<void> {
    const isHost = (key: Uint8Array): boolean => toHex(key) === this.room.host
    while (!dismissed.aborted) {
      const update = await ask(this.#token === null ? this.#greeting() : this.#message(this.#token))
      this.#token = update === null ? null : (update.token ?? this.#token)
      this.injector.follow(update?.signedCommand ?? null, isHost)
      await pause(dismissed)
    }
    this.injector.follow(null, isHost)
  }

  #greeting(): ClassMessage {
    const { name, publicKey } = this.node.status()
    const text = JSON.stringify({ at: Date.now(), name })
    const signature = toHex(this.signer.sign(classMessageHash(this.room.networkId, text)))
    return { kind: 'greeting', text, publicKey, signature }
  }

  #message(token: string): ClassMessage {
    const report = studentReportOf(this.node, this.injector.isPartitioned)
    const follows = this.#isVolunteering
    this.#isVolunteering = false
    return { kind: 'student', token, since: 0, report, ...(follows && { do: { kind: 'follow', follows } }) }
  }

  /** Votes, without joining the class, until `dismissed` is aborted. */
  async practise(dismissed: AbortSignal): Promise<void> {
    if (!dismissed.aborted) await once(dismissed, 'abort')
  }

  /** Votes until the room finalises blocks again, or until `closing` is aborted. */
  async helpRoomResume(closing: AbortSignal): Promise<void> {
    const until = this.node.status().height + RECALL_BLOCKS
    while (!closing.aborted && this.node.status().finalHeight < until) await pause(closing)
  }

  /**
   * Says goodbye and stops the node. Unless `closing` is aborted, it first waits for its
   * registration, which would otherwise add a validator that has already stopped.
   */
  async leave(closing: AbortSignal): Promise<void> {
    while (!closing.aborted && this.node.status().registration.registeredAt === null) await pause(closing)
    await sayGoodbye(this.node, this.injector.node.network, GOODBYE_TIMEOUT_MS)
    await this.node.stop()
  }
}

/** Waits for one report interval, or less if the signal is aborted. */
const pause = (signal: AbortSignal): Promise<void> =>
  sleep(REPORT_INTERVAL_MS, undefined, { signal }).catch(() => undefined)
