import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { auditBlock } from '../chain/audit.ts'
import { toHex, utf8 } from '../encoding/bytes.ts'
import { MAX_DRAMA_EVENTS, MAX_REACTIONS } from '../limits.ts'
import type { DramaEvent } from '../schema.ts'
import { encodeContent, FORMAT_DRAWN, FORMAT_REMIX, LAYER_STROKE, LAYER_TEXT } from '../memeFormat/memeRecipe.ts'
import { makeBlock } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { dramaName, foldDrama, recentDrama, recordDrama } from '../state/drama.ts'
import { impactOf, influenceAt, memeAt, memeId, memePosition } from '../state/memes.ts'
import { overlap, sketchOf } from '../state/similaritySketch.ts'
import {
  adjustTrust,
  DECAY_STEPS,
  decayedFame,
  decayedTrust,
  incomingTrust,
  influenceOf,
  trustIn
} from '../state/trust.ts'
import { RULES_VERSION } from '../state/version.ts'

/** The newest rules under which an agent can react to a meme several times within one block. */
const REPEATED_REACTION_RULES = 10
const LOVE = 1
const LIKE = 2
const DISLIKE = 3
const idOf = (recipe: string, format = 1) => memeId(format, utf8(recipe))
/** Builds a drawing with one stroke and one text layer. */
function drawing(
  text: string,
  format: typeof FORMAT_DRAWN | typeof FORMAT_REMIX = FORMAT_DRAWN
): { format: number; recipe: Uint8Array } {
  const placement = { x: 700, y: 900, size: 40, turn: 0, colour: 3, style: 0 }
  const layers = [
    { ...placement, kind: LAYER_STROKE, data: Uint8Array.of(10, 0, 0, 10) },
    { ...placement, kind: LAYER_TEXT, data: utf8(text) }
  ]
  const bytes = encodeContent({ format, recipe: { version: 1, template: 1, ground: 0, layers } })
  if (!bytes.ok) throw new Error(bytes.code)
  return { format, recipe: bytes.value }
}
const positionOf = (room: Room, recipe: string) => memePosition(room.state, idOf(recipe))!

describe('memes', () => {
  it("computes a meme's quality score from its content and the state before it was published", () => {
    const room = new Room(4)
    room.submit(room.meme(0, 'a cat that votes twice', { tags: [utf8('cat'), utf8('vote')] })).mine()
    const first = memeAt(room.state, positionOf(room, 'a cat that votes twice'))
    // This first text meme has creativity 1000, relevance 0 and virality 300. Its quality is their
    // weighted mean: (300·1000 + 400·0 + 300·300)/1000 = 390.
    expect(first).toMatchObject({ creativity: 1000, relevance: 0, virality: 300, quality: 390, height: 1, size: 22 })
    expect(toHex(first.id)).toBe(toHex(idOf('a cat that votes twice')))
    room.submit(room.meme(1, 'a cat that votes twice!', { tags: [utf8('cat'), utf8('dog')], format: 2 })).mine()
    const copy = memeAt(room.state, memePosition(room.state, idOf('a cat that votes twice!', 2))!)
    expect(copy.creativity, 'nearly the same content').toBeLessThan(100)
    expect(copy).toMatchObject({ relevance: 250, virality: 400 })
    expect(copy.quality).toBe(Math.floor((300 * copy.creativity + 400 * 250 + 300 * 400) / 1000))
  })

  it('rejects invalid memes with the matching error code', () => {
    const room = new Room(4)
    const unknown = new Uint8Array(32).fill(3)
    expect(room.rejectionCode(room.meme(0, 'x', { format: 6 }))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, ''))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, 'x', { recipe: Uint8Array.of(0xff) }))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, 'a\u202eb'))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, 'x', { caption: utf8('é'.repeat(281)) }))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, 'x', { caption: utf8('é'.repeat(280)) }))).toBeNull()
    expect(room.rejectionCode(room.meme(0, 'x', { tags: [utf8('y'.repeat(25))] }))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, 'x', { tags: [utf8('y'), utf8('y')] }))).toBe('bad-meme')
    expect(room.rejectionCode(room.meme(0, '', drawing('x', FORMAT_REMIX))), 'a remix without a reference').toBe(
      'bad-meme'
    )
    expect(room.rejectionCode(room.meme(0, 'x', { format: FORMAT_DRAWN })), 'a text that claims to be a drawing').toBe(
      'bad-meme'
    )
    expect(room.rejectionCode(room.meme(0, 'x', { references: [unknown] }))).toBe('unknown-meme')
    expect(room.rejectionCode(room.meme(0, 'x', { targets: [unknown] }))).toBe('unknown-member')
    expect(room.rejectionCode(room.meme(0, 'x', { targets: [room.key(0)] }))).toBe('bad-meme')
    room.submit(room.meme(0, 'x')).mine()
    expect(room.rejectionCode(room.meme(1, 'x'))).toBe('already-published')
  })

  it("makes each reaction change the trust in a meme's creator, both for the reacting agent and for agents that the meme targets", () => {
    const room = new Room(5)
    const harmless = drawing('mostly harmless')
    room.submit(room.meme(0, '', { targets: [room.key(3), room.key(4)], ...harmless })).mine()
    const id = memeId(harmless.format, harmless.recipe)
    const position = memePosition(room.state, id)!
    const { quality } = memeAt(room.state, position)
    expect(quality).toBe(480)
    expect(room.rejectionCode(room.react(1, new Uint8Array(32), LOVE)), 'an unpublished meme').toBe('unknown-meme')
    expect(room.rejectionCode(room.react(0, id, LOVE))).toBe('own-meme')
    for (const kind of [0, 4, 6]) expect(room.rejectionCode(room.react(1, id, kind))).toBe('bad-meme')
    room.submit(room.react(1, id, LOVE)).mine()
    expect(room.rejectionCode(room.react(1, id, LIKE))).toBe('already-reacted')
    expect(influenceAt(room.state, position)).toMatchObject({ influence: impactOf(480, 1), virality: 800 })
    expect(trustIn(room.state, room.agentIndex(1), room.agentIndex(0), 2)).toBe(60)
    expect(
      trustIn(room.state, room.agentIndex(3), room.agentIndex(0), 2),
      'below the minimum trust that is stored'
    ).toBe(0)
    room.submit(room.react(2, id, LIKE), room.react(3, id, DISLIKE)).mine()
    expect(influenceAt(room.state, position)).toMatchObject({
      influence: impactOf(480, 1) + impactOf(480, 2) + impactOf(480, 3),
      virality: 1000
    })
    // Agents 3 and 4 are the meme's targets. Agent 3's dislike costs the creator 40 of its trust.
    // As the third reaction, it has impact 36 and sentiment −700, so agent 4's trust also changes,
    // by 36 · −700/1000 = −25.
    expect(trustIn(room.state, room.agentIndex(3), room.agentIndex(0), 3)).toBe(-40)
    expect(trustIn(room.state, room.agentIndex(4), room.agentIndex(0), 3)).toBe(-25)
  })

  it("counts reactions and references from other memes in the last 32 blocks towards a meme's virality score", () => {
    const room = new Room(4)
    room.submit(room.meme(0, 'parent')).mine()
    room.submit(room.meme(1, '', { ...drawing('child', FORMAT_REMIX), references: [idOf('parent')] })).mine()
    expect(influenceAt(room.state, positionOf(room, 'parent'))).toMatchObject({
      virality: 500,
      reactions: [{ kind: 4, height: 2 }]
    })
    room.submit(room.meme(1, 'second child', { references: [idOf('parent')] })).mine()
    expect(influenceAt(room.state, positionOf(room, 'parent')).reactions, 'one reaction per agent').toHaveLength(1)
    room
      .mineTo(40)
      .submit(room.react(2, idOf('parent'), LIKE))
      .mine()
    expect(influenceAt(room.state, positionOf(room, 'parent')).virality, 'the reference is no longer recent').toBe(500)
  })

  it("raises the creator's fame by an eighth of the meme's quality, and halves that fame every 32 blocks", () => {
    const room = new Room(4)
    expect(influenceOf(room.state, room.agentIndex(0), 0)).toBe(250)
    room.submit(room.meme(0, '', drawing('the first of its kind'))).mine()
    expect(influenceOf(room.state, room.agentIndex(0), 1)).toBe(250 + 60)
    expect(influenceOf(room.state, room.agentIndex(0), 33)).toBe(250 + 30)
    expect(decayedFame(300, 5, 5)).toBe(300)
    for (let age = 0; age < 600; age++) {
      const exact = 300 * 2 ** (-age / 32)
      expect(Math.abs(decayedFame(300, 0, age) - exact)).toBeLessThanOrEqual(1)
    }
  })

  it('records a "meme war" incident once a meme has three dislikes and three other reactions', () => {
    const room = new Room(7)
    room.submit(room.meme(0, 'tabs or spaces')).mine()
    const id = idOf('tabs or spaces')
    room
      .submit(
        room.react(1, id, LOVE),
        room.react(2, id, LIKE),
        room.react(3, id, LOVE),
        room.react(4, id, DISLIKE),
        room.react(5, id, DISLIKE)
      )
      .mine()
    const wars = () => [...recentDrama(room.state)].filter(({ kind }) => dramaName(kind) === 'meme-war')
    expect(wars()).toHaveLength(0)
    room.submit(room.react(6, id, DISLIKE)).mine()
    expect(wars()).toMatchObject([{ level: 6, participants: [room.key(0), room.key(6)], refs: [id] }])
  })

  it('keeps only the newest social incidents (drama events) and folds older ones into one hash', () => {
    const edit = new Room(1).state.edit()
    for (let height = 1; height <= MAX_DRAMA_EVENTS + 3; height++) recordDrama(edit, 'bribe', height, [])
    const { count, events, folded } = edit.finish().view.social.drama
    expect([count, events.length]).toEqual([MAX_DRAMA_EVENTS + 3, MAX_DRAMA_EVENTS])
    const event = (height: number): DramaEvent => ({ height, kind: 9, level: 4, participants: [], refs: [] })
    let expected = new Uint8Array(32)
    for (const height of [1, 2, 3]) expected = foldDrama(expected, event(height)) as typeof expected
    expect(toHex(folded)).toBe(toHex(expected))
    expect(events.getReadonly(0).toValue().height).toBe(MAX_DRAMA_EVENTS + 1)
  })

  it(`limits a meme to ${MAX_REACTIONS} reactions (S10)`, () => {
    const room = new Room(MAX_REACTIONS + 2)
    room.submit(room.meme(0, 'popular')).mine()
    for (let who = 1; who <= MAX_REACTIONS; who++) room.submit(room.react(who, idOf('popular'), LIKE))
    room.mine()
    expect(room.rejectionCode(room.react(MAX_REACTIONS + 1, idOf('popular'), LIKE))).toBe('reactions-closed')
  })

  it('keeps to that limit when the last reactions and a reference share a block', () => {
    const room = new Room(MAX_REACTIONS + 3)
    const id = idOf('popular')
    room.submit(room.meme(0, 'popular')).mine()
    for (let who = 1; who < MAX_REACTIONS; who++) room.submit(room.react(who, id, LIKE))
    room.mine()
    const last = room.react(MAX_REACTIONS, id, LIKE)
    const transactions = [last, room.react(MAX_REACTIONS + 1, id, LIKE)]
    expect(makeBlock(room.network, room.tip, { transactions }).transactions).toEqual([last])
    room.submit(last, room.meme(MAX_REACTIONS + 2, 'a reply', { references: [id] })).mine()
    expect(influenceAt(room.state, positionOf(room, 'popular')).reactions).toHaveLength(MAX_REACTIONS)
    expect(memePosition(room.state, idOf('a reply'))).not.toBeNull()
  })

  it('refuses an agent’s second reaction to a meme within one block', () => {
    const room = new Room(4)
    room.submit(room.meme(0, 'popular')).mine()
    const first = room.react(1, idOf('popular'), LIKE)
    const transactions = [first, room.submit(first).react(1, idOf('popular'), LOVE)]
    expect(makeBlock(room.network, room.tip, { transactions }).transactions).toEqual([first])
  })

  it.each([
    [RULES_VERSION, 1],
    [REPEATED_REACTION_RULES, 3]
  ])('under rules %i counts an agent’s reaction and two references in one block as %i', (schemaVersion, count) => {
    const room = new Room(4, { schemaVersion })
    room.submit(room.meme(0, 'popular')).mine()
    room.submit(room.react(1, idOf('popular'), LIKE))
    for (const reply of ['a reply', 'another reply'])
      room.submit(room.meme(1, reply, { references: [idOf('popular')] }))
    room.mine()
    expect(influenceAt(room.state, positionOf(room, 'popular')).reactions).toHaveLength(count)
  })

  it('under older rules accepts and audits a block in which one agent reacts twice', () => {
    const room = new Room(4, { schemaVersion: REPEATED_REACTION_RULES })
    room.submit(room.meme(0, 'popular')).mine()
    const { state, hashBytes } = room.tip
    room.submit(room.react(1, idOf('popular'), LIKE))
    room.submit(room.react(1, idOf('popular'), LOVE)).mine()
    expect(influenceAt(room.state, positionOf(room, 'popular')).reactions).toHaveLength(2)
    expect(auditBlock(room.network.rules, state!, hashBytes, room.tip.transactions!, room.state)).toHaveLength(4)
  })
})

describe('similarity sketches', () => {
  it('estimates similarity symmetrically and close to the exact Jaccard index, and gives 1000 permille for equal content', async () => {
    const shingles = (bytes: Uint8Array) =>
      new Set(Array.from({ length: Math.max(0, bytes.length - 3) }, (_, i) => bytes.subarray(i, i + 4).join()))
    await fc.assert(
      fc.property(
        fc.uint8Array({ minLength: 200, maxLength: 900 }),
        fc.uint8Array({ minLength: 200, maxLength: 900 }),
        fc.nat(900),
        (a, b, cut) => {
          const mixed = Uint8Array.from([...a.subarray(0, cut), ...b.subarray(0, 900 - cut)])
          const [one, other] = [sketchOf(a), sketchOf(mixed)]
          expect(overlap(one, one)).toBe(1000)
          expect(overlap(one, other)).toBe(overlap(other, one))
          const [x, y] = [shingles(a), shingles(mixed)]
          const common = [...x].filter(shingle => y.has(shingle)).length
          const exact = (1000 * common) / (x.size + y.size - common)
          // The tolerance is about four standard deviations of a proportion estimated from 64
          // samples.
          expect(Math.abs(overlap(one, other) - exact)).toBeLessThanOrEqual(280)
        }
      ),
      { numRuns: 100 }
    )
  })

  it('computes a sketch for content that is shorter than one four-byte shingle', () => {
    expect(overlap(sketchOf(utf8('a')), sketchOf(utf8('a')))).toBe(1000)
    expect(overlap(sketchOf(utf8('a')), sketchOf(utf8('b')))).toBe(0)
  })
})

describe('trust', () => {
  it('loses 1/64 of its value every 32 blocks and reaches zero after DECAY_STEPS such steps', () => {
    expect(decayedTrust(1000, 0, 31)).toBe(1000)
    expect(decayedTrust(1000, 0, 32)).toBe(984)
    expect(decayedTrust(-1000, 31, 32), 'decay happens at fixed heights, not at a fixed age').toBe(-984)
    expect(decayedTrust(1000, 0, 32 * (DECAY_STEPS - 1))).toBeGreaterThan(0)
    expect(decayedTrust(1000, 0, 32 * DECAY_STEPS)).toBe(0)
  })

  it('decays to the same value whether the elapsed blocks are applied in one step or in two', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -1000, max: 1000 }), fc.nat(10_000), fc.nat(10_000), (trust, between, later) => {
        const middle = decayedTrust(trust, 0, between)
        expect(decayedTrust(middle, between, between + later)).toBe(decayedTrust(trust, 0, between + later))
      })
    )
  })

  it('is directional, and is stored only for the 64 strongest relations towards an agent that have a strength of at least 16', () => {
    const edit = new Room(70).state.edit()
    adjustTrust(edit, 0, 1, 100, 1)
    expect([trustIn(edit, 0, 1, 1), trustIn(edit, 1, 0, 1)]).toEqual([100, 0])
    adjustTrust(edit, 0, 1, -90, 1)
    expect(incomingTrust(edit, 1, 1), 'a trust of 10 is dropped').toEqual([])
    for (let from = 1; from <= 64; from++) adjustTrust(edit, from, 0, 100 + from, 1)
    adjustTrust(edit, 65, 0, 50, 1)
    expect(trustIn(edit, 65, 0, 1), 'weaker than every stored relation').toBe(0)
    adjustTrust(edit, 65, 0, 500, 1)
    expect([trustIn(edit, 65, 0, 1), trustIn(edit, 1, 0, 1), trustIn(edit, 2, 0, 1)]).toEqual([500, 0, 102])
    const positions = incomingTrust(edit, 0, 1).map(({ from }) => from)
    expect(positions).toEqual([...positions].sort((a, b) => a - b))
    expect(positions).toHaveLength(64)
  })
})
