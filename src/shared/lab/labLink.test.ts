import { describe, expect, it } from 'vitest'
import { LAB_RULES_VERSION, MAX_LAB_ACTIONS } from './lab.ts'
import type { LabAction, LabScript } from './lab.ts'
import { isCutShort, parseLabLink, MAX_LINK_LENGTH, formatLabLink } from './labLink.ts'

const message = { kind: 'vote', height: 3, from: 1, to: 0, nth: 0 } as const
const ACTIONS: LabAction[] = [
  { do: 'lose', message },
  { do: 'late', message, ms: 300 },
  { do: 'twice', message },
  { do: 'change', message: { ...message, kind: 'final', nth: 2 } },
  { do: 'off', node: 2, at: 4400, until: 9500 },
  { do: 'off', node: 3, at: 4400, until: null },
  { do: 'forget', node: 2, at: 4400, until: 5000 },
  { do: 'slow', node: 2, at: 4400, until: null, ms: 300 },
  { do: 'split', left: [0, 1, 12], at: 4900, until: null },
  { do: 'lie', node: 4, at: 0, how: 'two' }
]
const SCRIPT: LabScript = { family: 'midnight', mode: 'lowestHash', seed: 0x5c1, nodes: 5, acts: ACTIONS }

describe('lab links', () => {
  it('encodes a simulation run as a link and parses it back, whether or not the run has a consensus mode or injected faults', () => {
    for (const script of [
      SCRIPT,
      { ...SCRIPT, mode: null, acts: [] },
      { ...SCRIPT, rulesVersion: 5 },
      ...ACTIONS.map(action => ({ ...SCRIPT, acts: [action] }))
    ]) {
      const query = formatLabLink({ script, at: 5121 })!
      expect(parseLabLink(query)).toEqual({ script, at: 5121 })
      expect(query).toMatch(/^[\w.=&-]+$/)
    }
  })

  it('names the rules version in a new link, and reads a link without one as rules 5', () => {
    expect(formatLabLink({ script: SCRIPT, at: 0 })).toContain(`&v=${LAB_RULES_VERSION}&`)
    expect(parseLabLink('r=midnight&s=1')!.script.rulesVersion).toBe(5)
    expect(parseLabLink('r=midnight&s=1&v=new')).toBeNull()
  })

  it('preserves node names in any alphabet in a link, but omits the names if the link would be too long', () => {
    const cast = { names: ['Mira K.', 'Жук', '', '50% _-é~!', 'Otter'], places: [3, 0, 61, 7, 12] }
    const link = { script: { ...SCRIPT, pace: 10_000 }, at: 5121, cast }
    const query = formatLabLink(link)!
    expect(query).toMatch(/^[\w.=&-]+$/)
    expect(parseLabLink(query)).toEqual(link)
    const long = { ...link, cast: { ...cast, names: cast.names.map(() => 'Ж'.repeat(100)) } }
    expect(parseLabLink(formatLabLink(long)!)).toEqual({ script: link.script, at: 5121 })
    // A link with malformed names still opens the run.
    for (const wrong of ['w=3', 'w=3-Moth', 'w=1-a.2-b.3-c.4-d.5-%E0', 'w=1-a.2-b.3-c.4-d.5--E0'])
      expect(parseLabLink(`r=midnight&s=1&${wrong}`)).toEqual(parseLabLink('r=midnight&s=1'))
  })

  it('refuses a link that has been cut short anywhere, but not one that was edited or has no end mark', () => {
    const query = formatLabLink({ script: SCRIPT, at: 5121 })!
    for (let length = 0; length < query.length; length++) expect(parseLabLink(query.slice(0, length))).toBeNull()
    expect([isCutShort(query.slice(0, -6)), isCutShort(query)]).toEqual([true, false])
    expect(parseLabLink(`${query.replace('t=5121', 't=7')}&utm_source=chat`)).toEqual({ script: SCRIPT, at: 7 })
    expect(parseLabLink(query.replaceAll(/&[ez]=1/g, ''))).toEqual({ script: SCRIPT, at: 5121 })
  })

  it('returns no link for a run whose encoding exceeds 2 kB', () => {
    const many = Array.from({ length: MAX_LAB_ACTIONS }, (): LabAction => ({ do: 'lose', message }))
    expect(formatLabLink({ script: { ...SCRIPT, acts: many }, at: 0 })!.length).toBeLessThanOrEqual(MAX_LINK_LENGTH)
    expect(formatLabLink({ script: { ...SCRIPT, acts: [...many, ACTIONS[0]!] }, at: 0 })).toBeNull()
    const long: LabAction = { do: 'slow', node: 40, at: 100_000_000, until: 200_000_000, ms: 100_000_000 }
    expect(formatLabLink({ script: { ...SCRIPT, acts: many.map(() => long) }, at: 0 })).toBeNull()
  })

  it('rejects a query with any malformed part', () => {
    const wrong = [
      '',
      'r=',
      'r=a.b.c&s=1',
      'r=midnight&s=xyz',
      'r=midnight&s=123456789',
      'r=midnight&s=1&t=-1',
      'r=midnight&s=1&n=5e1',
      'r=midnight&s=1&p=x'
    ]
    const acts = [
      'jump.1',
      'off',
      'off.x.1',
      'off.1',
      'off.1.2.3.4',
      'off.1-2.5',
      'lose.vote.3.1.0',
      'lose.wish.3.1.0.0',
      'lie.much.1.2',
      'late.vote.3.1.0.0',
      'slow.1.2',
      'split..4'
    ]
    for (const query of [...wrong, ...acts.map(action => `r=midnight&s=1&a=${action}`)])
      expect(parseLabLink(query), query).toBeNull()
  })
})
