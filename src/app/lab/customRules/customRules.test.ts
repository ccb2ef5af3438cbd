/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { FATES, LAB_MESSAGE_KINDS, TRACE_EVENT_KINDS } from '#shared/lab/lab'
import type { LabPiece, LabScript, CustomRules } from '#shared/lab/lab'
import { parseLabLink, formatLabLink } from '#shared/lab/labLink'
import { VerificationCache } from '#core/crypto/verificationCache'
import { openSandbox } from '#platform/sandbox/quickjs'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { LabRunManager } from '#sim/lab/labRunManager'
import { exampleOf } from './examples.ts'

const runs = new LabRunManager(
  async () => ({ fastVerify: null, trustOwn: true, vrf: MODEL_VRF, cache: new VerificationCache() }),
  openSandbox
)
const NAMES = ['Moth', 'Fern', 'Otter', 'Wren', 'Quartz']
const SCRIPT: LabScript = { family: 'midnight', mode: 'lowestHash', seed: 7, nodes: 5, acts: [] }
const UNTIL = 13_000

async function play(text: string | null, more: Partial<CustomRules> = {}): Promise<LabPiece> {
  const opened = await runs.open(
    text === null ? SCRIPT : { ...SCRIPT, own: { text, isRule: true, names: NAMES, ...more } }
  )
  if (!opened.ok) throw new Error(opened.message)
  const piece = await runs.play(opened.value.id, UNTIL)
  if (!piece.ok) throw new Error(piece.message)
  return piece.value
}

/** Returns the proposer and the time to finality of each final block, in order. */
function finalBlocksOf({ marks: events, blocks }: LabPiece): { proposer: number; took: number }[] {
  const firsts = new Map<number, { proposer: number; took: number }>()
  events.mark.forEach((kind, i) => {
    const { height, proposer, madeAt } = blocks[events.block[i]!]!
    if (TRACE_EVENT_KINDS[kind] === 'final' && !firsts.has(height))
      firsts.set(height, { proposer, took: events.at[i]! - madeAt })
  })
  return [...firsts.values()]
}

/**
 * Returns the receiver and the delivery outcome of each message of this kind that the node sent.
 */
const fatesOf = ({ messages: m }: LabPiece, from: number, kind: (typeof LAB_MESSAGE_KINDS)[number]) =>
  [...m.to].flatMap((to, i) =>
    m.from[i] === from && LAB_MESSAGE_KINDS[m.kind[i]!] === kind ? [{ to, fate: FATES[m.fate[i]!]! }] : []
  )

describe('custom rules', () => {
  it('makes every node rank proposers with the script’s `rank` function', async () => {
    const fair = finalBlocksOf(await play(exampleOf('rank', NAMES))).map(({ proposer }) => proposer)
    expect(fair.length).toBeGreaterThanOrEqual(5)
    // Nodes without a block are ranked first, so the first five blocks have five different
    // proposers.
    expect(new Set(fair.slice(0, 5)).size).toBe(5)
    const always = finalBlocksOf(await play('const rank = node => (node.name === "Wren" ? 0 : 1)')).map(
      ({ proposer }) => proposer
    )
    expect(new Set(always)).toEqual(new Set([3]))
  })

  it('lets the script’s `taste` function delay votes, and the same blocks still win', async () => {
    const rank = 'const rank = node => node.number\n'
    const [undelayed, delayed] = [
      await play(rank),
      await play(`${rank}function taste(judge, block) { return judge.number < 2 ? 1 : 0 }`)
    ]
    expect(finalBlocksOf(delayed).map(({ proposer }) => proposer)).toEqual(
      finalBlocksOf(undelayed)
        .map(({ proposer }) => proposer)
        .slice(0, finalBlocksOf(delayed).length)
    )
    expect(finalBlocksOf(delayed)[0]!.took).toBeGreaterThan(finalBlocksOf(undelayed)[0]!.took + 1000)
    expect(delayed.broken).toBeNull()
  })

  it('lets the script’s `lie` function withhold, delay and corrupt messages under both custom and built-in rules', async () => {
    const text = exampleOf('lie', NAMES)
    for (const isRule of [true, false]) {
      const votes = fatesOf(await play(text, { isRule }), 0, 'vote')
      expect(votes.length).toBeGreaterThan(8)
      expect(votes.every(({ to, fate }) => (fate === 'arrived') === (to === 1))).toBe(true)
    }
    const changed = await play(
      `const lie = (from, to, { kind }) => (from.number !== 2 || kind !== 'final' ? undefined : to.number === 3 ? 'change' : 700)`
    )
    expect(new Set(fatesOf(changed, 2, 'final').map(({ to, fate }) => `${to} ${fate}`))).toEqual(
      new Set(['0 arrived', '1 arrived', '3 changed', '4 arrived'])
    )
  })

  it('produces the same simulated run from the same script, even if the script calls Math.random', async () => {
    const text = 'function rank(node) { return Math.random() }'
    const [one, two, without] = [await play(text), await play(text), await play(null)]
    expect(one.digest).toBe(two.digest)
    expect(one.digest).not.toBe(without.digest)
    expect(one).toMatchObject({ scriptError: null })
  })

  it('reports script errors with their line numbers', async () => {
    const rejectionOf = async (text: string) => {
      const opened = await runs.open({ ...SCRIPT, own: { text, isRule: true } })
      return opened.ok ? null : opened.message
    }
    expect(await rejectionOf('\nfunction rank( {')).toMatch(/^Line 2: SyntaxError/)
    expect(await rejectionOf('const order = 1')).toBe(
      'The script must define at least one of the functions rank, taste and lie.'
    )
    expect(await rejectionOf(`//${'x'.repeat(4000)}`)).toBe('The script is longer than 4000 characters.')
    expect((await play('function rank(node) {\n  return node.nobody.name\n}')).scriptError).toMatchObject({
      line: 2,
      text: expect.stringContaining('TypeError') as string
    })
    expect((await play('const rank = node => node.name')).scriptError).toMatchObject({
      line: null,
      text: expect.stringMatching(/^rank must return a number, but returned "\w+"\.$/) as string
    })
    // A function that never returns is ignored, and the chain still makes progress.
    expect(finalBlocksOf(await play('const rank = () => { for (;;) {} }')).length).toBeGreaterThan(3)
  })

  it('round-trips a script and node names through a link, and rejects oversized or malformed links', () => {
    const own = { text: exampleOf('lie', NAMES), isRule: true }
    const link = { script: { ...SCRIPT, own }, at: 6100, cast: { names: NAMES, places: [0, 1, 2, 3, 4] } }
    const query = formatLabLink(link)!
    expect(query).toMatch(/^[\w.=&-]+$/)
    expect(parseLabLink(query)).toEqual(link)
    expect(formatLabLink({ ...link, script: { ...SCRIPT, own: { ...own, text: own.text.repeat(9) } } })).toBeNull()
    for (const wrong of ['j=', 'j=2a', 'j=1-E0', 'j=1a%20'])
      expect(parseLabLink(`r=midnight&s=1&${wrong}`), wrong).toBeNull()
  })
})
