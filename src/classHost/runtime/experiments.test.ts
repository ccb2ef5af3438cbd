/**
 * Runs every experiment on real nodes with a virtual clock, and checks that the host's verdict is
 * the one that the protocol predicts.
 * @module-tag slow
 */
import { afterEach, describe, expect, it } from 'vitest'
import { parseClassMessage } from '#shared/classroom/classCall'
import type { ClassBoard, ClassUpdate, StudentReport, TeacherCommand } from '#shared/classroom/classroom'
import { createGenesis } from '#core/chain/genesis'
import type { NetworkOptions } from '#core/chain/genesis'
import { classMessageHash } from '../classSigning.ts'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Genesis } from '#core/schema'
import { RULES_VERSION } from '#core/state/version'
import { TEST_TIME } from '#core/testing/network'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import { studentReportOf } from '../studentReport.ts'
import type { Clock } from '#node/clock'
import { peerIdOfPublicKey } from '#node/peerIds'
import { RequestError } from '#node/ports'
import type { Network, PeerId } from '#node/ports'
import { Hub, TestClock } from '#node/testing/inMemoryPorts'
import { NodeRuntime } from '#node/runtime/nodeRuntime'
import { createSuspendSwitch } from '#node/runtime/driver/suspendNode'
import { ClassHost } from './classHost.ts'
import { NO_PAST } from './classRecord.ts'
import { NetworkFaultInjector } from './networkFaultInjector.ts'
import { createSplitSwitch } from './splitSwitch.ts'

const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const signerOf = (index: number) => createSigner(secretOf(index), nodeFastSign)
const keyOf = (index: number): string => toHex(signerOf(index).publicKey)
const peerOf = (index: number): PeerId => peerIdOfPublicKey(signerOf(index).publicKey)

/** The host is node 0. With five students there are six votes and a quorum of five. */
const STUDENTS = [1, 2, 3, 4, 5]
const EIGHT_STUDENTS = [...STUDENTS, 6, 7, 8]

class LiveClass {
  readonly clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  readonly hub = new Hub(this.clock)
  readonly nodes: NodeRuntime[] = []
  readonly tokens = new Map<number, string>()
  /** Students whose pages do not apply the teacher's commands. */
  readonly disobedient = new Set<number>()
  /** Changes a student's report before it is sent. */
  alterReport: (student: number, report: StudentReport) => unknown = (_, report) => report
  host!: ClassHost
  board!: ClassBoard
  readonly #cuts = new Map<PeerId, readonly PeerId[]>()
  readonly #injectors = new Map<number, NetworkFaultInjector>()

  async open(rules: Partial<NetworkOptions>, students = STUDENTS): Promise<void> {
    const members = [0, ...students].map(i => ({ publicKey: signerOf(i).publicKey, name: `Agent ${i}` }))
    const founders = members.slice(0, rules.committeeSize ?? members.length)
    const options = { name: 'class', time: TEST_TIME, salt: new Uint8Array(32), founders }
    const genesis = encode(
      Genesis,
      createGenesis({
        ...options,
        authority: founders[0]!.publicKey,
        schemaVersion: RULES_VERSION,
        anchored: 1,
        ...rules
      })
    )
    for (const [i, { name }] of members.entries()) {
      const clock: Clock = { now: () => this.clock.now(), after: (ms, callback) => this.clock.after(ms, callback) }
      const network = this.#network(peerOf(i))
      const runtime = await NodeRuntime.open({
        store: new MemoryStore(),
        network,
        identity: { secretKey: secretOf(i), name },
        genesis,
        role: 'full',
        clock,
        verifier,
        fastSign: nodeFastSign,
        version: 'test'
      })
      this.nodes.push(runtime)
      if (i === 0) this.#openHost(runtime, network, clock)
      else
        this.#injectors.set(i, new NetworkFaultInjector({ network, runtime, clock, signer: async () => signerOf(i) }))
    }
    await this.teach({ kind: 'clear' })
    for (const i of students) {
      const text = JSON.stringify({ at: this.clock.now() })
      const signature = toHex(signerOf(i).sign(classMessageHash(this.board.networkId, text)))
      this.tokens.set(i, (await this.post({ text, publicKey: keyOf(i), signature })).token!)
    }
    await this.run(10)
  }

  #openHost(runtime: NodeRuntime, network: Network, clock: Clock): void {
    const setSuspended = createSuspendSwitch({ network, runtime }, clock)
    let count = 0
    this.host = new ClassHost({
      node: () => runtime,
      controls: () => ({
        signer: signerOf(0),
        setSuspended,
        setSplit: createSplitSwitch({ network, runtime }),
        submit: intent => runtime.submit(intent),
        forceRestart: () => runtime.forceRestart()
      }),
      isProjectorKey: () => false,
      isTeacher: secret => secret === 'secret',
      address: () => '',
      now: () => this.clock.now(),
      every: (ms, callback) => {
        const repeat = () => ((cancel = this.clock.after(ms, repeat)), callback())
        let cancel = this.clock.after(ms, repeat)
        return () => cancel()
      },
      draw: below => count++ % below,
      token: () => `token ${count++}`,
      file: { readPast: () => NO_PAST, read: () => null, write: async () => undefined },
      next: async () => undefined
    })
  }

  #isCut(a: PeerId, b: PeerId): boolean {
    return this.#cuts.get(a)?.includes(b) === true || this.#cuts.get(b)?.includes(a) === true
  }

  /** Returns a network that drops all traffic between two peers if either has cut the other. A third peer can forward gossip. */
  #network(self: PeerId): Network {
    const inner = this.hub.member(self)
    const isCut = (peer: PeerId) => this.#isCut(self, peer)
    const hears = (peer: PeerId) =>
      !isCut(peer) || inner.links().some(({ peerId: via }) => !isCut(via) && !this.#isCut(via, peer))
    return {
      ...inner,
      start: handlers =>
        inner.start({
          ...handlers,
          onGossip: async (from, topic, bytes) => (hears(from) ? handlers.onGossip(from, topic, bytes) : 'ignore')
        }),
      request: (peer, ...rest) =>
        isCut(peer) ? Promise.reject(new RequestError('unreachable', peer)) : inner.request(peer, ...rest),
      cut: peers => void this.#cuts.set(self, [...peers])
    }
  }

  async post(message: object): Promise<ClassUpdate> {
    const { body, status } = await this.host.handle(parseClassMessage(JSON.stringify(message)).value, this.nodes[0]!)
    expect(status, JSON.stringify(body)).toBe(200)
    this.board = (body as ClassUpdate).board!
    return body as ClassUpdate
  }

  teach(command: TeacherCommand): Promise<ClassUpdate> {
    return this.post({ teacher: 'secret', do: command })
  }

  async begin(name: string, who: string[] = []): Promise<void> {
    await this.teach({ kind: 'begin', name, who } as TeacherCommand)
  }

  async follow(student: number, follows: boolean): Promise<void> {
    if (!follows) this.disobedient.add(student)
    await this.post({ token: this.tokens.get(student), do: { kind: 'follow', follows } })
  }

  async crash(students: number[]): Promise<void> {
    for (const student of students) {
      this.tokens.delete(student)
      await this.nodes[student]!.halt()
    }
  }

  /** Runs the room while each student's page reports once a second, until `isDone` holds. */
  async run(seconds: number, isDone: (board: ClassBoard) => boolean = () => false): Promise<void> {
    for (let second = 0; second < seconds && !isDone(this.board); second++) {
      await this.clock.runFor(1000)
      for (const [i, token] of this.tokens) {
        const injector = this.#injectors.get(i)!
        const report = this.alterReport(i, studentReportOf(this.nodes[i]!, injector.isPartitioned))
        const { signedCommand } = await this.post({ token, report })
        injector.follow(this.disobedient.has(i) ? null : signedCommand, () => true)
      }
    }
  }

  /** Ends the experiment and returns its verdict once the host has checked it. */
  async finish() {
    await this.teach({ kind: 'normal' })
    await this.run(60, board => board.outcome!.verdict!.state !== 'checking')
    return this.board.outcome!.verdict
  }
}

let room: LiveClass
async function begin(name: string, who: number[] = [], rules: Partial<NetworkOptions> = {}): Promise<void> {
  room = new LiveClass()
  await room.open(rules)
  await room.begin(name, who.map(keyOf))
}
afterEach(async () => {
  await room.host.end()
  for (const node of room.nodes) await node.halt()
})

const hasResult = (board: ClassBoard): boolean => board.experiment?.hasResult !== false
const inconclusive = (reason: string) => ({ state: 'inconclusive', reason })

describe('splitting the room', () => {
  it('shows tentative blocks in both halves, and answers "neither" only after the host has caught up', async () => {
    await begin('split')
    await room.run(20)
    const { halves } = room.board.experiment!
    expect(halves).toMatchObject([
      { voters: 3, finals: 0, hasServer: true },
      { voters: 3, finals: 0 }
    ])
    for (const { blocks } of halves!) expect(blocks.length).toBeGreaterThan(1)
    expect((await room.teach({ kind: 'normal' })).board!.outcome!.verdict).toEqual({ state: 'checking' })
    expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'neither-half', answer: 2 })
    expect(room.board.outcome!.halves!.some(({ dropped }) => dropped! > 0)).toBe(true)
    expect(room.board.outcome!.resumedByCheckpoint).toBe(false)
    expect(room.board.outcome!.afterVotes).toBe(room.board.outcome!.needed)
  })

  it('lets the half finalise blocks whose quorum includes the server’s vote, and only that half (R23)', async () => {
    await begin('split', [5])
    await room.run(60, board => board.experiment!.halves![1].finals > 1)
    const cutOffAt = room.nodes[5]!.status().finalHeight
    expect(room.board).toMatchObject({ serverVotes: 1, voters: 6, needed: 5 })
    await room.run(60, board => board.outcome !== null)
    const { halves } = room.board.outcome!
    expect(halves).toMatchObject([
      { voters: 1, finals: 0, sharedHeight: cutOffAt },
      { voters: 5, finals: expect.toSatisfy(finals => finals > 10), hasServer: true }
    ])
    expect(room.board.outcome).toMatchObject({ verdict: { finding: 'bigger-half', answer: 0 }, hadCheckpoint: false })
    await room.run(60, () => room.nodes[5]!.status().finalHeight > halves![1].blocks.at(-1)!.height + 10)
    expect(room.board.pupils.map(({ votes }) => votes)).toEqual(STUDENTS.map(() => true))
  })

  it('replaces nobody while even halves wait, and refuses a forced restart', async () => {
    await begin('split')
    await room.run(40)
    expect(room.board).toMatchObject({ paused: null, experiment: { hadCheckpoint: false } })
    expect([room.nodes[0]!.status().paused?.cause, room.host.explainsStall]).toEqual(['quorum', true])
    const text = JSON.stringify({ teacher: 'secret', do: { kind: 'restart' } })
    expect((await room.host.handle(parseClassMessage(text).value, room.nodes[0]!)).body).toMatchObject({
      code: 'not-paused'
    })
    expect(await room.finish()).toMatchObject({ finding: 'neither-half' })
    expect(room.board.outcome).toMatchObject({ resumedByCheckpoint: false, voters: 6 })
  })

  it.each([
    ['the teacher ends it', () => room.teach({ kind: 'normal' })],
    ['the teacher has left, and its time runs out', () => room.clock.runFor(20_000)],
    ['the class ends', () => room.teach({ kind: 'end' })],
    ['the class closes', () => room.teach({ kind: 'next' })]
  ])('resumes after four of eight tabs have closed during it, when %s', async (_, end) => {
    room = new LiveClass()
    await room.open({}, EIGHT_STUDENTS)
    await room.begin('split', [1, 2, 3, 4].map(keyOf))
    await room.run(10)
    await room.crash([3, 4, 5, 6])
    await room.run(20)
    const { finalHeight } = room.nodes[0]!.status()
    await end()
    await room.clock.runFor(60_000)
    const remaining = [0, 1, 2, 7, 8].map(i => room.nodes[i]!.status())
    expect(remaining.map(({ paused }) => paused)).toEqual(remaining.map(() => null))
    for (const status of remaining) expect(status.finalHeight).toBeGreaterThan(finalHeight + 5)
  })

  it('resumes alone after every tab has closed during it', async () => {
    await begin('split')
    await room.run(12)
    await room.crash(STUDENTS)
    await room.clock.runFor(60_000)
    expect((await room.post({ teacher: 'secret' })).board).toMatchObject({
      paused: null,
      outcome: { resumedByCheckpoint: true, validatorsLeft: 1 }
    })
  })

  it('is inconclusive if a recovery that had begun changes the validators', async () => {
    room = new LiveClass()
    await room.open({}, EIGHT_STUDENTS)
    await room.crash([6, 7, 8])
    const isCalled = () => room.nodes[1]!.core.rounds.abstention !== null
    for (let ms = 0; ms < 20_000 && !isCalled(); ms += 20) await room.clock.runFor(20)
    expect(isCalled()).toBe(true)
    for (const token of room.tokens.values()) await room.post({ token })
    await room.begin('split', [keyOf(1)])
    await room.run(20)
    expect(await room.finish()).toMatchObject({ state: 'inconclusive' })
    expect(room.nodes[0]!.status().paused).toBeNull()
  })

  it.each([
    ['out', [2], 'continued'],
    ['third', [], 'recovered']
  ])('can be followed at once by “%s”', async (name, who, finding) => {
    await begin('split')
    await room.run(10)
    await room.teach({ kind: 'normal' })
    await room.begin(name, who.map(keyOf))
    await room.run(45, hasResult)
    expect(await room.finish()).toMatchObject({ finding })
  })

  it('can be repeated at once', async () => {
    await begin('split')
    await room.run(10)
    await room.finish()
    await room.begin('split', [1, 2, 3, 4].map(keyOf))
    await room.run(30, hasResult)
    expect(await room.finish()).toMatchObject({ finding: 'bigger-half' })
  })

  it.each([
    [[1, 2], 'neither-half'],
    [[1, 2, 3, 4, 5, 6, 7], 'bigger-half']
  ])('leaves the server in neither half of a room without an anchor (%j)', async (left, finding) => {
    room = new LiveClass()
    await room.open({ anchored: 0 }, EIGHT_STUDENTS)
    await room.begin('split', left.map(keyOf))
    await room.run(30, hasResult)
    expect([room.host.isSuspended, room.board.serverVotes]).toEqual([true, undefined])
    expect(await room.finish()).toMatchObject({ finding })
    expect(room.board.outcome!.halves!.map(({ voters }) => voters)).toEqual([left.length, 8 - left.length])
  })

  it('makes equal halves of a class of three and the server', async () => {
    room = new LiveClass()
    await room.open({}, [1, 2, 3])
    await room.begin('split')
    await room.run(12)
    expect(await room.finish()).toMatchObject({ finding: 'neither-half' })
    expect(room.board.outcome).toMatchObject({ halves: [{ voters: 2 }, { voters: 2 }], resumedByCheckpoint: false })
  })

  it('keeps the server away from a student of the other half who leaves the experiment', async () => {
    await begin('split', [1, 2, 3])
    await room.follow(1, false)
    await room.run(20)
    expect(await room.finish()).toMatchObject({ finding: 'neither-half' })
  })

  it('reports the checkpoint if too few nodes reconnect for a quorum', async () => {
    await begin('split', [1, 2])
    await room.run(12)
    await room.crash([4, 5])
    expect(await room.finish()).toMatchObject({ finding: 'neither-half' })
    expect(room.board.outcome).toMatchObject({ resumedByCheckpoint: true, validatorsLeft: 4, afterVotes: undefined })
  })

  it('ignores final blocks that students make up', async () => {
    await begin('split')
    room.alterReport = (student, report) => ({
      ...report,
      finalHeight: 5000,
      blocks: [room.board.blocks.at(-1)!.height + 2, 5000].map(height => ({
        height,
        hash: 'ab'.repeat(32),
        maker: keyOf(student),
        final: true
      }))
    })
    await room.run(12)
    expect(room.board.experiment!.halves!.flatMap(({ blocks }) => blocks.filter(({ final }) => final))).toEqual([])
    expect(await room.finish()).toMatchObject({ finding: 'neither-half' })
    expect(room.board.blocks.at(-1)!.height).toBeLessThanOrEqual(room.nodes[0]!.status().finalHeight)
  })

  it('is inconclusive if it ends before it has taken effect', async () => {
    await begin('split')
    await room.run(3)
    expect(await room.finish()).toEqual(inconclusive('too-short'))
  })

  it('is inconclusive if the halves keep finalising blocks together', async () => {
    await begin('split')
    // The pages report as usual, but the nodes stay connected.
    for (const student of STUDENTS) room.disobedient.add(student)
    room.alterReport = student => studentReportOf(room.nodes[student]!, true)
    await room.run(15)
    expect(await room.finish()).toEqual(inconclusive('not-applied'))
  })

  it('is inconclusive if students in both halves opt out', async () => {
    await begin('split')
    for (const student of STUDENTS) await room.follow(student, false)
    await room.run(12)
    expect(await room.finish()).toEqual(inconclusive('opted-out'))
  })

  describe('in a room that weights votes by stake', () => {
    /** Student 1 has 100 votes and the others have one each, so that student is a quorum alone. */
    const weighted = {
      membership: 3,
      founders: [0, ...STUDENTS].map(i => ({
        publicKey: signerOf(i).publicKey,
        name: `Agent ${i}`,
        deposit: i === 1 ? 100_000_000n : 1_000_000n
      }))
    }

    it('shows the final blocks of the half with a quorum while the room is split', async () => {
      await begin('split', [1, 2], weighted)
      await room.run(30, board => hasResult(board) && board.experiment!.halves![0].finals > 1)
      expect(room.board).toMatchObject({
        voters: 105,
        needed: 71,
        experiment: {
          halves: [
            { voters: 102, finals: expect.toSatisfy(finals => finals >= 2) },
            { voters: 3, finals: 0 }
          ]
        }
      })
      expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'bigger-half', answer: 0 })
    })

    it('finds that half’s certificates after the heal if the pages send none', async () => {
      await begin('split', [1, 2], { ...weighted, anchored: 0 })
      room.alterReport = (_, { blocks, finalHeight }) => ({ blocks, finalHeight })
      await room.run(20)
      expect(room.board.experiment!.halves![0].finals).toBe(0)
      expect(await room.finish()).toMatchObject({ finding: 'bigger-half' })
    })
  })
})

describe.each([
  ['split', 0],
  ['split', 1],
  ['pause', 1]
])('a short %s after students have crashed', (name, anchored) => {
  async function outcomeAfter(crashed: number[], seconds: number) {
    room = new LiveClass()
    await room.open({ anchored })
    await room.crash(crashed)
    await room.run(seconds)
    await room.teach({ kind: 'begin', name, who: name === 'split' ? [keyOf(1)] : [] } as TeacherCommand)
    await room.run(1)
    await room.teach({ kind: 'normal' })
    await room.run(60, board => board.outcome!.afterMs !== null)
    return room.board.outcome!
  }

  // The delay decides whether the checkpoint finalises blocks from before or after the start.
  it.each([0, 2, 3, 5])('reports the checkpoint that follows it, %i s after the crash', async seconds => {
    expect(await outcomeAfter([4, 5], seconds)).toMatchObject({
      hadCheckpoint: false,
      resumedByCheckpoint: true,
      validatorsLeft: 4,
      afterVotes: undefined
    })
  })

  it('does not report an earlier checkpoint that a block includes only afterwards', async () => {
    expect(await outcomeAfter([3, 4, 5], 11)).toMatchObject({
      voters: 1,
      hadCheckpoint: false,
      resumedByCheckpoint: false
    })
  })
})

describe('disconnecting one voter', () => {
  it('shows its vote as missing while the others carry on', async () => {
    await begin('out', [2])
    await room.run(30, hasResult)
    expect(room.board.tally).toMatchObject({ status: 'final', votes: 5, total: 6, needed: 5 })
    expect(room.board.pupils.filter(({ voted }) => !voted).map(({ publicKey }) => publicKey)).toEqual([keyOf(2)])
    expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'continued', answer: 0 })
  })

  it('is inconclusive if that node keeps voting', async () => {
    await begin('out', [2])
    room.disobedient.add(2)
    await room.run(12)
    expect(await room.finish()).toEqual(inconclusive('not-applied'))
  })
})

describe('disconnecting a third', () => {
  it('stalls the room without a quorum, until a checkpoint replaces the missing validators', async () => {
    await begin('third')
    await room.run(30, board => board.tally?.status === 'waiting')
    expect(room.board).toMatchObject({ tally: { votes: 4, needed: 5 }, experiment: { hasResult: false } })
    await room.run(40, hasResult)
    expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'recovered', answer: 1 })
    expect(room.board.outcome, 'the result uses the set from before').toMatchObject({
      voters: 6,
      needed: 5,
      hitVotes: 2,
      validatorsLeft: 4
    })
  })

  it('still needs a checkpoint if one of the chosen students opts out', async () => {
    await begin('third', [1, 2, 3])
    await room.follow(1, false)
    await room.run(45, hasResult)
    expect(await room.finish()).toMatchObject({ finding: 'recovered' })
    expect(room.board.outcome).toMatchObject({ voters: 6, hitVotes: 2 })
  })

  it('pauses a room without an anchor if too few remain to prove a recovery', async () => {
    await begin('third', [1, 2, 3, 4], { anchored: 0 })
    await room.run(45, hasResult)
    expect(await room.finish()).toMatchObject({ finding: 'halted' })
  })

  it('recovers an anchored room however many are disconnected', async () => {
    await begin('third', STUDENTS)
    await room.run(45, hasResult)
    expect(await room.finish()).toMatchObject({ finding: 'recovered' })
  })

  it('pauses a room that has no authority', async () => {
    await begin('third', [], { authority: new Uint8Array(32), anchored: 0 })
    await room.run(45, hasResult)
    expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'halted', answer: 2 })
    expect(room.nodes[0]!.log.lines().map(({ text }) => text)).toContainEqual(
      expect.stringContaining('this node has 4 of the 5 votes that a block needs')
    )
  })

  it('is inconclusive if it ends while a recovery is still possible', async () => {
    await begin('third')
    await room.run(6)
    expect(await room.finish()).toEqual(inconclusive('too-short'))
  })
})

it('slows the room down only on the slow node’s turn', async () => {
  await begin('slow', [3])
  await room.run(180, hasResult)
  expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'waited-on-turn', answer: 2 })
})

describe('a Byzantine node', () => {
  it('is convicted by a final block, which ends the experiment', async () => {
    await begin('lie')
    await room.follow(4, true)
    await room.run(60, board => board.outcome !== null)
    const { cast, equivocation } = room.board.outcome!
    expect([cast.affected.length, cast.others.length, equivocation.signer]).toEqual([1, 5, keyOf(4)])
    expect(new Set(equivocation.hashes).size).toBe(2)
    expect(room.board.tally, 'the set was decided before the conviction').toMatchObject({ votes: 5, total: 6 })
    await room.run(20, board => board.tally!.total < 6)
    expect(room.board.tally).toMatchObject({ votes: 4, total: 5 })
    expect(room.board.tally!.excluded).toBeUndefined()
    expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'caught', answer: 1 })
  })

  it('equivocates in the next round of a large room, although its block ranks too low to be announced', async () => {
    room = new LiveClass()
    await room.open({}, [...STUDENTS, 6, 7])
    await room.teach({ kind: 'begin', name: 'lie', who: [] })
    await room.run(1)
    const { candidates, height } = room.nodes[0]!.slices().round!
    const ranked = candidates.map(({ proposer }) => proposer)
    const last = [...room.tokens.keys()].toSorted((a, b) => ranked.indexOf(keyOf(a)) - ranked.indexOf(keyOf(b))).at(-1)!
    await room.follow(last, true)
    await room.run(10, board => board.outcome !== null)
    expect(room.board.outcome).toMatchObject({ convicted: 1 })
    expect(room.nodes[0]!.status().finalHeight).toBeLessThanOrEqual(height + 2)
  })

  it('is inconclusive if the volunteer never signs two blocks', async () => {
    await begin('lie')
    await room.follow(4, true)
    room.disobedient.add(4)
    await room.run(6)
    expect(await room.finish()).toEqual(inconclusive('not-caught'))
  })
})

it('says that a paused class has resumed only once a new block is final', async () => {
  await begin('pause')
  await room.run(8)
  expect((await room.teach({ kind: 'normal' })).board!.outcome!.verdict).toEqual({ state: 'checking' })
  expect(await room.finish()).toEqual({ state: 'conclusive', finding: 'resumed', answer: null })
})

describe('in a class with more students than seats', () => {
  const seated = () => room.board.pupils.filter(({ votes }) => votes)
  const numberOf = (key: string): number => [...room.tokens.keys()].find(i => keyOf(i) === key)!
  const soonestToLeave = () => seated().toSorted((a, b) => a.seatUntil! - b.seatUntil!)[0]!

  /** The seats rotate among the server and eleven students. */
  async function openHall(seats = 7): Promise<void> {
    room = new LiveClass()
    await room.open({ committeeSize: seats }, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11])
    await room.run(60, board => board.committee?.change !== undefined)
    expect(room.board.committee).toMatchObject({ seats, members: 12 })
  }

  it('splits only the committee, and neither half finalises a block', async () => {
    await openHall()
    await room.begin('split')
    await room.run(12)
    const { experiment, pupils } = room.board
    expect(experiment!.halves!.map(({ voters }) => voters).toSorted((a, b) => a - b)).toEqual([3, 4])
    const outside = pupils.filter(({ part }) => part === null)
    expect(outside.length).toBeGreaterThan(2)
    expect(outside.filter(({ votes, votesSoon }) => votes || votesSoon)).toEqual([])
    expect(await room.finish()).toMatchObject({ finding: 'neither-half' })
  })

  it.each([0, 1, 2, 3])(
    'lets a half with a bare quorum finalise blocks, %i blocks after a change of seat',
    async blocks => {
      await openHall(8)
      const { finalHeight } = room.nodes[0]!.status()
      await room.run(30, board => board.blocks.at(-1)!.height >= finalHeight + blocks)
      const half = seated().slice(0, room.board.needed - room.board.serverVotes!)
      await room.begin(
        'split',
        half.map(({ publicKey }) => publicKey)
      )
      await room.run(40)
      const { finals } = room.board.experiment!.halves!.find(({ hasServer }) => hasServer)!
      expect(finals, 'the half goes on while its seats change hands').toBeGreaterThan(10)
      expect(await room.finish()).toMatchObject({ finding: 'bigger-half' })
      await room.run(60, board => board.voters === 8)
      expect(room.board.committee!.holders).toContain(keyOf(0))
    }
  )

  it.each([
    ['out', 'continued'],
    ['third', 'recovered'],
    ['pause', 'resumed']
  ] as const)('runs “%s” on the committee, finds “%s”, and fills all seats again', async (name, finding) => {
    await openHall()
    await room.teach({ kind: 'begin', name })
    await room.run(name === 'pause' ? 5 : 45, hasResult)
    expect(await room.finish()).toMatchObject({ finding })
    await room.run(40, board => board.voters === 7)
    expect(room.board.committee!.holders).not.toContain(null)
  })

  it('ends the slow node’s experiment when its seat ends before its turn', async () => {
    await openHall()
    await room.run(20, board => soonestToLeave().seatUntil! - board.blocks.at(-1)!.height <= 1)
    await room.teach({ kind: 'begin', name: 'slow', who: [soonestToLeave().publicKey] })
    await room.run(15, board => board.experiment === null)
    expect(room.board.outcome!.verdict).toEqual(inconclusive('seat-ended'))
  })

  it('accepts only a volunteer who keeps a seat, and catches that node', async () => {
    await openHall()
    await room.teach({ kind: 'begin', name: 'lie' })
    const waiting = room.board.pupils.find(({ isWaiting }) => isWaiting)!
    const lasting = seated().toSorted((a, b) => b.seatUntil! - a.seatUntil!)[0]!
    for (const { publicKey } of [waiting, soonestToLeave(), lasting]) await room.follow(numberOf(publicKey), true)
    expect(room.board.pupils.filter(({ part }) => part === 'liar')).toMatchObject([{ publicKey: lasting.publicKey }])
    await room.run(40, hasResult)
    expect(await room.finish()).toMatchObject({ finding: 'caught' })
  })
})
