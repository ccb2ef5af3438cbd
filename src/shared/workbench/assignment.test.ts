import { describe, expect, it } from 'vitest'
import { assignmentOptions, parseAssignment, readAssignmentLink } from './assignment.ts'
import { packText } from '../text/packedText.ts'

const FILE = `format = 1
title = "Zoë’s task"
task = '''
Decide.
nodes = all of them
'''
model = "crash"
nodes = 3
goal = "value"
starter = '''
const pattern = /\\d/
'''
checks = '''
export const deadline = 5
'''
`

describe('an assignment', () => {
  it('has defaults, keeps code as it is, and gives the checks their line in the file', () => {
    const { value } = parseAssignment(FILE)
    expect(value).toMatchObject({ title: 'Zoë’s task', starter: 'const pattern = /\\d/\n' })
    expect(assignmentOptions(value)).toEqual({
      require: { model: 'crash', nodes: 3, goal: 'value' },
      attacks: ['delay', 'loss', 'crash', 'restart'],
      runs: 2000,
      checks: `${'\n'.repeat(13)}export const deadline = 5\n`
    })
  })

  it('may have stages', () => {
    const tables = '[[stages]]\nname = "Calm"\npoints = 0.5\nattacks = []\n[[stages]]\nname = "All"\npoints = 2\n'
    expect(parseAssignment(FILE + tables).value.stages).toEqual([
      { name: 'Calm', points: 0.5, attacks: [] },
      { name: 'All', points: 2 }
    ])
  })

  it('may have a byte order mark and CRLF', () => {
    expect(parseAssignment(`\uFEFF${FILE.replaceAll('\n', '\r\n')}`)).toEqual(parseAssignment(FILE))
  })

  it.each([
    ['checks =', 'Check =', 'Line 13: Unknown key “Check”. Did you mean “checks”?'],
    ['nodes = 3', 'nodes = 3\nseed = 4', 'Line 9: Unknown key “seed”. The keys are format, title,'],
    ['model =', '[settings]\nmodel =', 'Line 7: Unknown key “settings”.'],
    ['nodes = 3', 'nodes = "3"', 'Line 8: “nodes” must be a whole number from 1 to 10, without quotes.'],
    ['nodes = 3', 'nodes = 3\nruns = 0', 'Line 9: “runs” must be a whole number'],
    ['nodes = 3', 'nodes = 3\nattacks = ["drop"]', 'Line 9: Unknown attack “drop”. The attacks are delay'],
    ['goal = "value"', '', '“goal” is missing. It must be "value", "log" or "store".'],
    ['"value"', '"store"\nattacks = ["twins"]', 'Line 9: A store has no Byzantine nodes.'],
    ['format = 1', 'format = 2\nhints = []', 'Line 1: Format 2 needs a newer version'],
    ['"crash"', '“crash”', 'Line 7: This line has curly quotes'],
    ['"crash"', 'crash', 'Line 7: Put text in quotes'],
    ["them\n'''", 'them', "A text that begins with ''' is not closed"],
    ['export const deadline = 5', '', 'Line 13: “checks” must be code'],
    ['nodes = 3', 'nodes = 3\nstages = []', 'Line 9: “stages” must be a list of 1 to 10 stages'],
    ['nodes = 3', 'nodes = 3\nstages = [{ name = "A", points = -1 }]', 'Line 9: Stage 1: “points” must be a number'],
    ['nodes = 3', 'nodes = 3\nstages = [{ name = "A", points = nan }]', 'Line 9: Stage 1: “points” must be a number'],
    [
      'nodes = 3',
      'nodes = 3\nstages = [{ name = "A", points = 1, atacks = [] }]',
      'key “atacks”. Did you mean “attacks”?'
    ],
    ...[
      ['{ name = "B", points = 1 }', 'Line 11: A comma or a closing bracket is missing'],
      ['{ name = "B" points = 1 },', 'Line 10: A comma is missing'],
      ['{ name = "B", points = 2,5 },', 'Line 10: Use a point for decimals'],
      ['{ name = B, points = 2 },', 'Line 10: Put text in quotes'],
      ['{ name = "B" },', 'Stage 1: “points” is missing'],
      ['{ name = "B", points = 1, attacks = "crash" },', 'Stage 1: “attacks” must be a list'],
      ['{ name = "B", points = 1, attacks = ["crashes"] },', 'Unknown attack “crashes”. Did you mean “crash”?']
    ].map(([stage, problem]) => ['nodes = 3', `nodes = 3\nstages = [\n${stage}\n{ name = "A", points = 1 }]`, problem]),
    ['nodes = 3', 'nodes = 3\nstages = [{ name = "A", points = 1, attacks = [] }]', 'No stage has all'],
    [
      'nodes = 3',
      'nodes = 3\nstages = [{ name = "A", points = 1, attacks = ["drift"] }]',
      '“A” has the attack “drift”'
    ],
    [
      'checks =',
      '[[stages]]\nname = "A"\npoints = 1\nchecks =',
      'Line 13: A stage has only a name, points and attacks. Put “checks” above'
    ],
    ['Decide.', 'x'.repeat(100_000), 'the limit is 100000']
  ])('explains mistake %#', (right, wrong, problem) => {
    expect(parseAssignment(FILE.replace(right, wrong)).message).toContain(problem)
  })

  it('is read from a link, unless that is cut short', async () => {
    const link = `https://example.org/class/#/lab/assignment/${await packText(FILE)}`
    for (const each of [link, `${link}?v=1&code=abc`, `<${link}>.`, encodeURIComponent(link)])
      expect(await readAssignmentLink(each)).toEqual(parseAssignment(FILE))
    for (const each of [link.slice(0, -9), 'https://example.org/'])
      expect((await readAssignmentLink(each)).message).toContain('Ask for the link again')
  })
})
