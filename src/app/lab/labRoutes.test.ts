import { describe, expect, it } from 'vitest'
import { FLAWED_RULES } from '#sim/flawedRules/index'
import { labText } from '../i18n/lab/lab.ts'
import { parseLabPath } from './labRoutes.ts'
import { LESSONS } from '../session/progress/outline.ts'
import { LEVELS, levelHref } from './levels/levels.ts'

describe('lab routes', () => {
  it.each([
    ['', { show: 'run' }],
    ['levels', { show: 'levels' }],
    ['lessons', { show: 'lessons' }],
    ['rules', { show: 'rules' }],
    ['proposer-rule', { show: 'proposer-rule' }],
    ['room', { show: 'room' }],
    ['longest-chain', { show: 'chain', withBft: false }],
    ['longest-chain/both', { show: 'chain', withBft: true }],
    ['rule/leader-only', { show: 'rule', id: 'leader-only', seed: null }],
    ['rule/leader-only/19', { show: 'rule', id: 'leader-only', seed: 19 }],
    ['rule/leader-only/x', { show: 'run' }],
    ['rule/leader-only/1/2', { show: 'run' }],
    ['rule/toString', { show: 'run' }],
    ['workbench', { show: 'workbench', id: null, bugId: null }],
    ['workbench/raft', { show: 'workbench', id: 'raft', bugId: null }],
    ['workbench/raft/figure-8', { show: 'workbench', id: 'raft', bugId: 'figure-8' }],
    ['assignment', { show: 'assignment', packed: null }],
    ['assignment/a-B_1', { show: 'assignment', packed: 'a-B_1' }],
    ['exercise/majority', { show: 'exercise', id: 'majority' }],
    ['lesson/12', { show: 'lesson', slug: 'validity' }],
    ['lesson/two-phases', { show: 'lesson', slug: 'two-phases' }],
    ['lesson/13', { show: 'lessons' }],
    ['level/21', { show: 'run' }],
    ['level/0', { show: 'run' }],
    ['lesson', { show: 'lessons' }],
    ['levels/3', { show: 'run' }],
    ['level/7/x', { show: 'run' }]
  ])('parses the URL path “%s” into a lab page', (path, page) => expect(parseLabPath(path)).toEqual(page))

  it('opens the same level at every released address', () => {
    const released = `fourthVote lastToKnow costlyLoss freeLoss inTime oneMove fewestOut oneHalf stolenTurn twoTruths
      repair sentTwice liar slowLink fewBack fewMessages noWaiting slowWins biggerRoom twoFinals`.split(/\s+/)
    for (const [i, name] of released.entries())
      expect(parseLabPath(`level/${i + 1}`)).toMatchObject({ level: { name } })
  })

  it('numbers the levels in the order of the course, and opens each at its own address', () => {
    const onMap = LESSONS.flatMap(({ slug }) => LEVELS.filter(({ lesson }) => lesson === slug))
    expect(onMap.map(({ number }) => number)).toEqual(Array.from({ length: 20 }, (_, i) => i + 1))
    for (const level of LEVELS)
      expect(parseLabPath(levelHref(level).replace('#/lab/', ''))).toEqual({ show: 'level', level })
  })

  it('has a named route for every flawed rule in the simulator', () => {
    expect(Object.keys(labText.written.names).toSorted()).toEqual(FLAWED_RULES.map(({ id }) => id).toSorted())
  })
})
