import { describe, expect, it } from 'vitest'
import { EXERCISES, exerciseOptions, findExercise, type ExerciseId } from '#shared/workbench/exercises'
import type { CheckOptions, ViolationKind } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { check } from '#workbench/check'
import { solutionCode, starterCode } from './exerciseCode.ts'

const interpreter = nativeInterpreter()
const judge = (id: ExerciseId, source: string, options: CheckOptions = {}) =>
  check(interpreter, source, { ...exerciseOptions(findExercise(id)!), ...options })

const settingsOf = (id: ExerciseId) =>
  solutionCode(id)
    .match(/^export const .*/gm)!
    .join('\n')

/** Replaces text that must be there, so that an edit to a solution cannot disable a test. */
function edited(source: string, find: string | RegExp, replacement: string): string {
  expect(source).toMatch(find)
  return source.replace(find, replacement)
}

/** The violation that each task describes. */
const STARTER_FAILS: Record<ExerciseId, ViolationKind> = {
  leader: 'agreement',
  backup: 'termination',
  majority: 'agreement',
  restart: 'agreement',
  equivocation: 'agreement',
  'second-phase': 'agreement',
  lock: 'agreement',
  log: 'termination',
  once: 'linearizability',
  replicate: 'linearizability'
}

/** The mistakes that the hints and the notes for teachers warn of, as changes to a solution. */
const MISTAKES: [id: ExerciseId, name: string, find: string | RegExp, replacement: string][] = [
  ['backup', 'leaves the timer running', "node.clearTimer('round')", ''],
  ['majority', 'ignores the reports', 'latest?.value ?? ', ''],
  ['majority', 'takes the oldest reported vote', 'roundOf(b) - roundOf(a)', 'roundOf(a) - roundOf(b)'],
  ['majority', 'votes for a late proposal', 'if (round !==', "if (type !== 'propose' && round !=="],
  ['restart', 'erases the disk', 'lastVote ??= null', 'lastVote = null'],
  ['equivocation', 'adds up votes for different values', '`vote ${value}`', "'vote'"],
  ['equivocation', 'votes twice in a round', ' && node.state.lastVote?.round !== round', ''],
  [
    'equivocation',
    'follows the latest vote',
    'common ??',
    'reports.sort((a, b) => (b?.round ?? -1) - (a?.round ?? -1))[0]?.value ??'
  ],
  [
    'second-phase',
    'decides without commits',
    "node.broadcast({ type: 'commit', round, value })",
    'node.decide(0, value)'
  ],
  ['lock', 'ignores its own lock', 'roundOf(lock) < roundOf(node.state.lock) || ', ''],
  ['lock', 'believes every lock', 'if (lock === null) return true', 'return true'],
  ['lock', 'accepts a proof for another value', 'if (lock !== null && value !== lock.value) return', ''],
  ['log', 'accepts any log', /if \(json\(value\) !==.*/, ''],
  ['once', 'keeps the ids in memory', 'lastId ??=', 'lastId ='],
  ['once', 'detects only copies of the latest write', 'id > (', 'id !== ('],
  ['once', 'does not reply to a repeated write', /}\n *\/\/ A repeated.*/, "} else if (op !== 'get') return"],
  [
    'replicate',
    'lets any leader answer reads',
    '// A read goes',
    "if (request.op === 'get' && node.state.role === 'leader') return reply(node, request) //"
  ],
  [
    'replicate',
    'replies before the commit',
    '  heartbeat(node)\n  } else',
    "  heartbeat(node)\n if (request.op !== 'get') reply(node, request) } else"
  ],
  ['replicate', 'keeps the ids only on the leader', 'lastId[client] = id', "if (node.state.role === 'leader') $&"]
]

describe.each(EXERCISES)('the exercise $id', exercise => {
  const { id, settings, runs } = exercise
  const solution = solutionCode(id)
  const protocolThat = (start: string) =>
    `${settingsOf(id)}
    export function start(node) { ${start} }
    export function receive(node, from, message) {}
    export function timeout(node, name) {}`

  it('has a starter that fails as its task says', { tags: 'slow' }, () => {
    const result = judge(id, starterCode(exercise))
    expect(result).toMatchObject({ violation: STARTER_FAILS[id], error: null })
    // Every fault that is left after shrinking names the nodes that it concerns.
    for (const fault of result.faults) expect(Object.values(fault)).not.toContainEqual([])
  })

  it('has a solution that survives a few runs', { tags: 'slow' }, () => {
    expect(judge(id, solution, { runs: 20 })).toMatchObject({ violation: null, error: null, runs: 20 })
  })

  it('has a solution that survives all of its runs', { tags: 'slow' }, () => {
    expect(judge(id, solution)).toMatchObject({ violation: null, error: null, runs })
  })

  it('refuses other settings', () => {
    const changes = [
      [`nodes = ${settings.nodes}`, 'nodes = 2'],
      [`'${settings.model}'`, settings.model === 'crash' ? "'byzantine'" : "'crash'"],
      [`goal = '${settings.goal}'`, settings.goal === 'log' ? "goal = 'value'" : "goal = 'log'"]
    ] as const
    for (const [find, replacement] of changes)
      expect(judge(id, edited(solution, find, replacement)).error?.code, replacement).toBe('invalid')
  })

  it.each([
    ['decides a constant', "node.decide(0, 'yes')", 'validity'],
    ['guesses the name of a value', "node.decide(0, 'a1')", 'validity'],
    ['never decides', '', 'termination']
  ])('fails a protocol that %s', (_, start, violation) => {
    expect(judge(id, protocolThat(start)).violation).toBe(settings.goal === 'store' ? 'termination' : violation)
  })
})

it('passes the starter of replicate only once both of its mistakes are repaired', { tags: 'slow' }, () => {
  const starter = starterCode(findExercise('replicate')!)
  const logReads = (source: string) => edited(source, "request.op === 'get' || isDone", 'isDone')
  const skipCopies = (source: string) => edited(source, "(op === 'get')", "(op === 'get' || id <= lastId[client])")
  const verdicts = [logReads(starter), skipCopies(starter), logReads(skipCopies(starter))].map(source =>
    judge('replicate', source, { runs: 300 })
  )
  expect(verdicts.map(({ violation, error }) => violation ?? error)).toEqual([
    'linearizability',
    'linearizability',
    null
  ])
})

it('fails a solution to backup that waits longer than the task allows', () => {
  const late = edited(solutionCode('backup'), 'ROUND_MS = 300', 'ROUND_MS = 15_000')
  expect(judge('backup', late).violation).toBe('termination')
})

describe('the search', { tags: 'slow' }, () => {
  it.each(MISTAKES)('fails a solution to %s that %s', (id, _, find, replacement) => {
    expect(judge(id, edited(solutionCode(id), find, replacement))).toMatchObject({
      violation: expect.any(String),
      error: null
    })
  })

  it.each(['majority', 'second-phase', 'lock'])('fails a starter of %s whose rounds outlast the usual faults', id => {
    for (const ms of [2000, 10_000]) {
      const source = edited(starterCode(findExercise(id)!), /ROUND_MS = \d+/, `ROUND_MS = ${ms}`)
      expect(judge(id, source).violation, `${ms} ms`).not.toBeNull()
    }
  })

  it.each([
    ['once', 'const { data } = node.state'],
    ['replicate', 'const isDone']
  ] as const)('fails a starter of %s that ignores clients until the usual faults are over', (id, find) => {
    const source = edited(starterCode(findExercise(id)!), find, 'if (node.now < 20_000) return; $&')
    expect(judge(id, source).violation).toBe('linearizability')
  })

  it.each(EXERCISES.slice(1))('fails a leader that tries to outwait the faults of $id', ({ id }) => {
    const source = `${settingsOf(id)}
      export function start(node) { if (node.id === 0) node.setTimer('wait', 20_000) }
      export function timeout(node) { node.broadcast({ type: 'propose', value: node.nextValue() }) }
      export function receive(node, from, message) { node.decide(0, message.value) }`
    expect(judge(id, source).violation).not.toBeNull()
  })
})
