/** Plays right and wrong answers to every level on the simulator. */
import { describe, expect, it } from 'vitest'
import { BYZANTINE_BEHAVIOURS } from '#shared/lab/lab'
import type { LabAction, LabScript } from '#shared/lab/lab'
import { VerificationCache } from '#core/crypto/verificationCache'
import { FAMILIES } from '#core/families/registry'
import { labModesOf } from '#sim/lab/labModes'
import { LabRunManager } from '#sim/lab/labRunManager'
import { levelText } from '#app/i18n/lab/levels'
import type { LevelName } from '#app/i18n/lab/levels'
import { ARRIVED, countsCommits, messageNameOf, momentAt } from '../moment.ts'
import { Trace } from '../trace.ts'
import { finalBlockAt, finalBlocks } from '../finalBlocks.ts'
import { FERN, MOTH, OTTER, QUARTZ, WREN, crash, equivocate, firstNodes, partition } from '../scriptedFaults.ts'
import { messageIndices } from './checks/attempt.ts'
import type { Answer, Verdict } from './checks/attempt.ts'
import { DESIGN_CHECKS } from './checks/design.ts'
import { receivedProposals } from './inbox.ts'
import { LEVELS } from './levels.ts'
import type { Level } from './levels.ts'
import { verdictOf } from './levelVerdict.ts'

const NODES = firstNodes(5)
const RULES = FAMILIES.flatMap(module => labModesOf(module).map(mode => ({ family: module.name, mode })))
/** Block 3 is about to be proposed. */
const BEFORE_THIRD_MS = 5900
/** Long enough to show what happens to block 3, even if a node has to catch up. */
const THIRD_BLOCK_DONE_MS = 11_000

const cache = new VerificationCache()
const runs = new LabRunManager(async () => ({ fastVerify: null, trustOwn: true, cache }))
const traces = new Map<string, Trace>()

async function simulate(script: LabScript, until: number): Promise<Trace> {
  const key = JSON.stringify([script, until])
  const known = traces.get(key)
  if (known !== undefined) return known
  const opened = await runs.open(script)
  if (!opened.ok) throw new Error(opened.message)
  const piece = await runs.play(opened.value.id, until)
  if (!piece.ok) throw new Error(piece.message)
  const trace = new Trace(opened.value, until)
  trace.add(piece.value)
  traces.set(key, trace)
  return trace
}

const levelNamed = (name: LevelName): Level => LEVELS.find(level => level.name === name)!

/** Returns functions that make attempts at a level, on runs that end at `end`. */
function player(name: LevelName, end?: number) {
  const level = levelNamed(name)
  const until = end ?? level.at + level.checkedMs
  const run = (changes: Partial<LabScript> = {}) => simulate({ ...level.script, ...changes }, until)
  const attempt = async (changes: Partial<LabScript> = {}, answer: Answer = {}): Promise<Verdict | null> =>
    verdictOf(level, {
      script: { ...level.script, ...changes },
      trace: await run(changes),
      baseline: await run(),
      answer
    })
  const add = (...acts: LabAction[]) => attempt({ acts: [...level.script.acts, ...acts] })
  /** Ends the level's faults with the given indices. */
  const endFaults = (indices: number[], at = level.at) =>
    attempt({ acts: level.script.acts.map((act, i) => (indices.includes(i) ? { ...act, until: at } : act)) })
  return { run, attempt, add, endFaults }
}

/** Returns the options that solve a level. Each of the others must be rejected with a reason. */
async function accepted<T>(options: readonly T[], attempt: (option: T) => Promise<Verdict | null>): Promise<T[]> {
  const solving: T[] = []
  for (const option of options) {
    const verdict = await attempt(option)
    expect(JSON.stringify(verdict)).not.toMatch(/undefined|NaN|Infinity/)
    if (verdict?.isSolved === true) solving.push(option)
  }
  return solving
}

const rejection = (reason: RegExp) => ({ isSolved: false, text: expect.stringMatching(reason) as string })
const crashBeforeThird = (node: number): LabAction => crash(node, BEFORE_THIRD_MS)
const predicted = (name: LevelName): string => levelText.predictions[name]!.answers[levelNamed(name).prediction!]!
const votesForThirdBlock = (trace: Trace) =>
  messageIndices(trace)
    .map(index => ({ index, message: messageNameOf(trace, index) }))
    .filter(({ message: { kind, height, nth } }) => kind === 'vote' && height === 3 && nth === 0)

describe('liar', () => {
  const { attempt, run } = player('liar', 9000)

  it('accepts only the node that equivocates, and does not name it after a wrong answer', async () => {
    expect([...(await run()).convicted.keys()]).toEqual([QUARTZ])
    expect(await accepted(NODES, node => attempt({}, { node }))).toEqual([QUARTZ])
    for (const node of firstNodes(4)) expect((await attempt({}, { node }))!.text).not.toContain('Quartz')
  })

  it('opens at a time when only a comparison of two nodes exposes the culprit', async () => {
    const trace = await run()
    const inboxes = NODES.map(node => receivedProposals(trace, 2, node, levelNamed('liar').at))
    for (const inbox of inboxes) expect(new Set(inbox.map(({ from }) => from)).size).toBe(inbox.length)
    const hashesFrom = (node: number) => new Set(inboxes.flat().flatMap(row => (row.from === node ? [row.hash] : [])))
    expect(NODES.map(node => hashesFrom(node).size)).toEqual([1, 1, 1, 1, 2])
  })
})

describe('the verdicts on levels', { tags: 'slow' }, () => {
  it.each(LEVELS)('level $number, $name, says nothing at its start and accepts its solution', async level => {
    const { attempt } = player(level.name)
    expect(await attempt()).toBeNull()
    const verdict = await attempt(level.solution.script, level.solution.answer)
    expect(verdict, verdict?.text).toMatchObject({ isSolved: true })
    expect(JSON.stringify(verdict)).not.toMatch(/undefined|NaN|Infinity/)
    expect(verdict!.at).toBeLessThanOrEqual(level.at + level.checkedMs)
  })

  it.each(LEVELS.filter(({ mayAdd, mayEnd }) => mayAdd.length + mayEnd.length > 0))(
    'level $number, $name, rejects an allowed move that has no effect',
    async level => {
      const { add, endFaults } = player(level.name)
      const at = level.at + level.checkedMs + 1000
      const message = { kind: 'vote', height: 99, from: MOTH, to: FERN, nth: 0 } as const
      const moves: LabAction[] = [
        { do: 'lose', message },
        { do: 'twice', message },
        crash(MOTH, at),
        partition([MOTH], at),
        equivocate(MOTH, at)
      ]
      const endable = level.script.acts.flatMap((act, i) => (level.mayEnd.includes(act.do) ? i : []))
      const verdicts = endable.length > 0 ? [await endFaults(endable, at)] : []
      for (const move of moves.filter(act => level.mayAdd.includes(act.do))) verdicts.push(await add(move))
      expect(new Set(verdicts.map(verdict => verdict?.isSolved))).toEqual(new Set([false]))
    }
  )

  it('fourthVote accepts only the times at which exactly one node has a quorum', async () => {
    const { attempt } = player('fourthVote')
    const times = Array.from({ length: 400 }, (_, i) => 5950 + i)
    expect(await accepted([0, ...times], at => attempt({}, { at }))).toEqual(
      times.filter(at => at >= 6138 && at < 6147)
    )
    expect(await attempt({}, { at: 6137 })).toEqual({
      ...rejection(/^At 6.137 s, no node has more than 3 of/),
      at: null
    })
    expect(await attempt({}, { at: 6147 })).toMatchObject(rejection(/2 nodes already/))
  })

  it('fourthVote shows a quorum of votes at every time that it accepts', async () => {
    const { attempt, run } = player('fourthVote', THIRD_BLOCK_DONE_MS)
    const times = Array.from({ length: 300 }, (_, i) => 6000 + i)
    const solving = await accepted(times, at => attempt({}, { at }))
    expect(solving).toContain(6138)
    for (const at of solving) {
      const otter = momentAt(await run(), levelNamed('fourthVote').script, at).nodeStates[OTTER]!
      expect(countsCommits(otter, OTTER)).toBe(false)
      expect(otter.mostVotes.length).toBeGreaterThanOrEqual(4)
    }
  })

  it.each<LevelName>(['oneHalf', 'repair', 'sentTwice', 'slowLink', 'fewBack', 'fewMessages', 'biggerRoom'])(
    '%s shows a final block when it is solved',
    async name => {
      const { attempt, run } = player(name)
      const { script, solution } = levelNamed(name)
      const { at } = (await attempt(solution.script, solution.answer))!
      const { nodeStates } = momentAt(await run(solution.script), { ...script, ...solution.script }, at!)
      expect(nodeStates.some(({ isFinal }) => isFinal)).toBe(true)
    }
  )

  it('lastToKnow accepts only the last node to finalise', async () => {
    const { attempt } = player('lastToKnow')
    expect(await accepted(NODES, node => attempt({}, { node }))).toEqual([OTTER])
  })

  it('costlyLoss accepts the loss of any vote between running nodes, and of no other message', async () => {
    const { add, run } = player('costlyLoss', THIRD_BLOCK_DONE_MS)
    const votes = votesForThirdBlock(await run()).map(({ message }) => message)
    expect(await accepted(votes, message => add({ do: 'lose', message }))).toEqual(
      votes.filter(({ to }) => to !== WREN)
    )
    const drop = (change: object) => add({ do: 'lose', message: { ...votes[0]!, ...change } })
    expect(await drop({ to: WREN })).toMatchObject(rejection(/has crashed/))
    expect(await drop({ kind: 'final' })).toMatchObject(rejection(/Only Fern has to wait/))
    for (const change of [{ kind: 'block' }, { height: 2 }, { nth: 9 }])
      expect(await drop(change)).toMatchObject(rejection(/must be a vote for block #3/))
  })

  it('freeLoss accepts only the loss of a vote that arrives after the quorum, or that is replaced in time', async () => {
    const { add, run } = player('freeLoss', THIRD_BLOCK_DONE_MS)
    const trace = await run()
    const votes = votesForThirdBlock(trace)
    const spare = votes.filter(
      ({ index, message }) => trace.messages.arriveAt[index]! > trace.heights.get(3)!.notarised.get(message.to)!.at
    )
    expect(spare).toHaveLength(5)
    // Moth soon gets its fifth vote instead, and no node finalises later for it.
    const harmless = votes.filter(each => spare.includes(each) || each.message.to === MOTH)
    expect(await accepted(votes, ({ message }) => add({ do: 'lose', message }))).toEqual(harmless)
    for (const change of [{ height: 4 }, { nth: 9 }])
      expect(await add({ do: 'lose', message: { ...spare[0]!.message, ...change } })).toMatchObject(
        rejection(/must be/)
      )
  })

  it('inTime accepts a restart only if it leaves time to vote', async () => {
    const { endFaults } = player('inTime', THIRD_BLOCK_DONE_MS)
    const times = [6003, 6500, 7900, 8100, levelNamed('inTime').at]
    expect(await accepted(times, at => endFaults([0], at))).toEqual([6003, 6500, 7900])
  })

  it('oneMove accepts a lasting partition of two and three, on whose sides nothing becomes final', async () => {
    const { add, run } = player('oneMove')
    const halting = [
      partition([MOTH, FERN], BEFORE_THIRD_MS),
      partition([FERN, WREN, QUARTZ], BEFORE_THIRD_MS),
      partition([MOTH, FERN], 0)
    ]
    const others: LabAction[] = [
      partition([MOTH], BEFORE_THIRD_MS),
      partition([MOTH, FERN], BEFORE_THIRD_MS, 6900),
      crashBeforeThird(QUARTZ),
      { do: 'forget', node: QUARTZ, at: BEFORE_THIRD_MS, until: 6900 },
      { do: 'slow', node: QUARTZ, at: BEFORE_THIRD_MS, until: null, ms: 60_000 },
      ...BYZANTINE_BEHAVIOURS.map((how): LabAction => ({ do: 'lie', node: QUARTZ, at: BEFORE_THIRD_MS, how }))
    ]
    expect(await accepted([...halting, ...others], add)).toEqual(halting)
    expect(await add(crashBeforeThird(MOTH), crashBeforeThird(FERN))).toMatchObject(rejection(/2 moves/))
    expect(finalBlocks(await run({ acts: [halting[0]!] })).map(({ height }) => height)).toEqual([1, 2])
    expect(predicted('oneMove')).toBe('Neither side')
  })

  it('fewestOut accepts exactly two crashes, as predicted', async () => {
    const { add } = player('fewestOut')
    expect(await accepted([1, 2, 3, 5], count => add(...firstNodes(count).map(crashBeforeThird)))).toEqual([2])
    expect(await add(crashBeforeThird(MOTH))).toMatchObject(rejection(/chain continues/))
    expect(await add(...NODES.map(crashBeforeThird))).toMatchObject(rejection(/fewer are enough/))
    expect(predicted('fewestOut')).toBe('Two')
  })

  it('oneHalf accepts only a side of four, as predicted', async () => {
    const { add } = player('oneHalf')
    expect(await accepted([1, 2, 3, 4], count => add(partition(firstNodes(count), BEFORE_THIRD_MS)))).toEqual([1, 4])
    // At these times, some of the commit votes for block 3 have already crossed.
    expect(await accepted([6200, 6250], at => add(partition([MOTH, FERN], at)))).toEqual([])
    expect(await add(partition([MOTH], BEFORE_THIRD_MS, 5950))).toMatchObject(rejection(/ends before/))
    expect(predicted('oneHalf')).toBe('Four')
  })

  it('stolenTurn accepts the isolation of only the first-ranked proposer', async () => {
    const { add } = player('stolenTurn')
    expect(await accepted(NODES, node => add(partition([node], 7900)))).toEqual([QUARTZ])
    expect(await add(partition([MOTH, FERN], 7900))).toMatchObject(rejection(/no longer becomes final/))
    expect(await add(crashBeforeThird(FERN))).toMatchObject(rejection(/may not crash/))
  })

  it('twoTruths accepts only the equivocator that is ranked first for block 3, and only in time', async () => {
    const { add } = player('twoTruths')
    expect(await accepted(NODES, node => add(equivocate(node, BEFORE_THIRD_MS)))).toEqual([MOTH])
    expect(await add(equivocate(FERN, BEFORE_THIRD_MS))).toMatchObject(rejection(/better-ranked/))
    expect(await add(equivocate(MOTH, 6100))).toMatchObject(rejection(/already proposed/))
    expect(await add({ do: 'lie', node: MOTH, at: BEFORE_THIRD_MS, how: 'quiet' })).toMatchObject(
      rejection(/at most one block/)
    )
  })

  it('repair needs both repairs', async () => {
    const { endFaults } = player('repair')
    expect(await endFaults([0])).toMatchObject(rejection(/Otter is still down/))
    expect(await endFaults([1])).toMatchObject(rejection(/still partitioned/))
  })

  it('sentTwice accepts a copy of only the lost vote', async () => {
    const { add, run } = player('sentTwice', THIRD_BLOCK_DONE_MS)
    const trace = await run()
    const votes = votesForThirdBlock(trace)
    const lost = votes.filter(({ index, message }) => trace.messages.fate[index] !== ARRIVED && message.to !== WREN)
    expect(lost).toHaveLength(1)
    expect(await accepted(votes, ({ message }) => add({ do: 'twice', message }))).toEqual(lost)
  })

  it('slowLink rejects every other node, and its start shows which node is slow', async () => {
    const { attempt, run, endFaults } = player('slowLink')
    for (const node of [MOTH, FERN, QUARTZ])
      expect(await attempt({}, { node })).toMatchObject(rejection(/is not slow. .* took \d{2,3} ms/))
    expect(await attempt({}, { node: WREN })).toMatchObject(rejection(/has crashed/))
    expect(await endFaults([0])).toMatchObject(rejection(/has to stay/))
    const inbox = receivedProposals(await run(), 3, MOTH, levelNamed('slowLink').at)
    expect(inbox.filter(({ tookMs }) => tookMs > 600).map(({ from }) => from)).toEqual([OTTER])
  })

  it('fewBack accepts exactly two restarts, as predicted', async () => {
    const { endFaults, run } = player('fewBack')
    const choices = [[0], [1], [2], [0, 1], [0, 2], [1, 2], [0, 1, 2]]
    expect(await accepted(choices, endFaults)).toEqual(choices.filter(({ length }) => length === 2))
    const [first, ...others] = levelNamed('fewBack').script.acts
    expect(finalBlocks(await run({ acts: [{ ...first!, until: 7000 } as LabAction, ...others] }))).toHaveLength(2)
    expect(predicted('fewBack')).toBe('Two')
  })

  it('fewMessages rejects the rules under which all nodes propose, as predicted', async () => {
    const { attempt, run } = player('fewMessages')
    const solving = await accepted(RULES, attempt)
    expect(RULES.filter(rules => !solving.includes(rules)).map(({ mode }) => mode)).toEqual([
      'lowestHash',
      'vrf',
      'firstToQuorum'
    ])
    for (const rules of RULES)
      expect((await run(rules)).heights.get(3)!.blocks.length === 5, rules.mode).toBe(!solving.includes(rules))
    expect(predicted('fewMessages')).toBe('All nodes propose at the same time')
  })

  it('noWaiting accepts only the rules that leave a crashed node out of the draw', async () => {
    const { attempt, run } = player('noWaiting')
    expect(await accepted(RULES, attempt)).toEqual(RULES.filter(({ family }) => family === 'vision'))
    for (const rules of RULES.filter(({ family, mode }) => family !== 'vision' && mode !== 'firstToQuorum')) {
      const verdict = await attempt(rules)
      if (verdict === null) continue
      // The height that the verdict blames on Fern was won by the first backup.
      const height = Number(/wait for it at block #(\d+)/.exec(verdict.text)![1])
      expect(finalBlockAt(await run(rules), height)!.rank, rules.mode).toBe(1)
    }
  })

  it('noWaiting opens while the nodes wait for Fern', async () => {
    const { rank, finalAt, waitMs, proposedAt } = finalBlockAt(await player('noWaiting').run(), 13)!
    expect(rank).toBe(1)
    expect(levelNamed('noWaiting').at).toSatisfy((at: number) => finalAt - waitMs < at && at < proposedAt)
  })

  it.each([1, 2, 3, 4])('noWaiting’s solution also works with seed %i, which draws Fern first early on', async seed => {
    const level = levelNamed('noWaiting')
    const script = { ...level.script, ...level.solution.script, seed }
    const until = level.at + level.checkedMs
    const trace = await simulate(script, until)
    expect(finalBlocks(trace).some(({ rank }) => rank > 0)).toBe(true)
    expect(DESIGN_CHECKS.noWaiting({ script, trace, baseline: trace, answer: {}, until }).isSolved).toBe(true)
  })

  it('slowWins accepts only taking turns, and the race gives Otter no block', async () => {
    const { attempt, run } = player('slowWins')
    expect(await accepted(RULES, attempt)).toEqual([{ family: 'chaos', mode: 'rotation' }])
    expect(await attempt({ mode: 'lowestHash' })).toMatchObject(rejection(/luck: \w+ proposed none of blocks #1 to #5/))
    expect(finalBlocks(await run()).map(({ proposer }) => proposer)).not.toContain(OTTER)
  })

  it('biggerRoom accepts exactly seven nodes, as predicted', async () => {
    const { attempt } = player('biggerRoom')
    expect(await accepted([5, 6, 7, 8, 9], nodes => attempt({ nodes }))).toEqual([7])
    expect(await attempt({ nodes: 6 })).toMatchObject(rejection(/quorum is 5 votes, and only 4/))
    expect(await attempt({ nodes: 8 })).toMatchObject(rejection(/fewer are enough/))
    expect(predicted('biggerRoom')).toBe('Seven nodes')
  })

  it('twoFinals accepts any two equivocators, so no choice of nodes is unlucky', async () => {
    const nodes = firstNodes(4)
    const pairs = nodes.flatMap(a => nodes.slice(a + 1).map(b => [a, b]))
    const attack = (pair: number[]) =>
      player('twoFinals').add(
        ...pair.map(node => equivocate(node)),
        partition([nodes.find(node => !pair.includes(node))!])
      )
    expect(await accepted(pairs, attack)).toEqual(pairs)
  })

  it('twoFinals needs two equivocators and a partition between the honest nodes', async () => {
    const { add } = player('twoFinals')
    const two = [equivocate(OTTER, 4500), equivocate(WREN, 4500)]
    expect(await add(partition([MOTH, FERN], 4500))).toMatchObject(rejection(/no node votes for conflicting/))
    expect(await add(two[0]!, partition([MOTH], 4500))).toMatchObject(rejection(/only 1 node/))
    expect(await add(...two)).toMatchObject(rejection(/still receive each other/))
    expect(await add(...two, partition([MOTH, FERN], 4500))).toMatchObject(rejection(/still receive each other/))
    expect(await add(...two, partition([MOTH], 4400))).toMatchObject(rejection(/when the partition starts/))
    expect(await add(...firstNodes(4).map(node => equivocate(node, 4500)))).toMatchObject(rejection(/stay honest/))
  })
})
