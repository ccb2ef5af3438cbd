import { describe, expect, it } from 'vitest'
import type { BlockView, Candidate, RoundView } from '#shared/views/chain'
import { avatarAt } from '#app/session/avatars/avatars'
import { wordsOf } from '#app/ui/drawing/marks'
import { RING_CROWD_THRESHOLD, ringAngles, ringPosition } from '../ringLayout.ts'
import { badgePlaces, hasRoomForCaption, overlap, takenAreas } from './badgePlaces.ts'
import { drawPicture } from './drawPicture.ts'
import { pictureFacts, ruleOf, type PictureView } from './pictureFacts.ts'

const candidate = (proposer: string, ticket: string) => ({ proposer, ticket, hash: null }) as Candidate
const PAST = [candidate('ada', '10000000'), candidate('ben', '80000000'), candidate('cy', 'f0000000')]
const NEXT = [candidate('cy', '20000000'), candidate('ada', '40000000'), candidate('ben', 'c0000000')]

/** A view in the round for block 9, after `winner` has beaten Cy to block 8. */
function viewOf(name: string, round: Partial<RoundView> | null = {}, winner = 'ada'): PictureView {
  const [family = '', mode = ''] = name.split(':')
  const rules = { family, mode }
  const blocks = [
    { hash: 'won', height: 8, proposer: winner, rank: winner === 'ada' ? 0 : 1, status: 'final' },
    { hash: 'lost', height: 8, proposer: 'cy', status: 'stale' }
  ] as BlockView[]
  return {
    rules,
    chain: { from: 0, headHash: 'won', headHeight: 8, finalHash: 'won', finalHeight: 8, blocks },
    round: round && ({ height: 9, rules, candidates: NEXT, ...round } as RoundView),
    rankings: new Map([[8, { rules, candidates: PAST }]])
  }
}

function wordsIn(view: PictureView) {
  const { face, badges, captions } = drawPicture(pictureFacts(view), () => avatarAt(0))
  return {
    face: wordsOf(face),
    badges: Object.fromEntries([...badges].map(([key, marks]) => [key, wordsOf(marks).join()])),
    captions: Object.fromEntries(captions)
  }
}

describe('the picture of midnight', () => {
  it('shows the tickets of the newest final block, and whose blocks arrived', () => {
    const view = viewOf('midnight:backed')
    expect(wordsIn(view)).toMatchObject({
      face: ['062', 'lowest ticket'],
      badges: { ada: '062', ben: '500', cy: '937' }
    })
    expect(pictureFacts(view)).toMatchObject({ entrants: [true, false, true].map(hasBlock => ({ hasBlock })) })
  })

  it('does not call a ticket the lowest if it won because a lower one had no block', () => {
    expect(wordsIn(viewOf('midnight:lowestHash', {}, 'ben')).face).toEqual(['500', 'won #8'])
  })

  it('shows the coming draw, without a winner, to a node that missed the last one', () => {
    expect(pictureFacts({ ...viewOf('midnight:lowestHash'), rankings: new Map() })).toMatchObject({
      height: 9,
      winner: null
    })
  })

  it('gives no ticket to a leader, or to anyone in a race', () => {
    expect(wordsIn(viewOf('midnight:vrf')).badges).toEqual({ ada: '', ben: '500', cy: '937' })
    expect(wordsIn(viewOf('midnight:firstToQuorum')).badges).toEqual({ ada: '', ben: '', cy: '' })
  })
})

it('shows whose turn it is in chaos, and who is next', () => {
  expect(wordsIn(viewOf('chaos'))).toEqual({
    face: ['turn for #9'],
    badges: { cy: '1', ada: '2', ben: '3' },
    captions: { cy: 'has the turn', ada: 'next in line' }
  })
})

it('shows the leader and the backups in vision, and a node that is in sync but not drawn', () => {
  const { captions } = wordsIn(viewOf('vision', { inSync: ['ada', 'cy', 'dee'] }))
  expect(captions).toEqual({ cy: 'leader', ada: 'backup 1', ben: 'backup 2', dee: 'in sync' })
})

describe('the picture of spacetime', () => {
  const space = {
    miners: [
      { owner: 'ada', bytes: 3 << 20 },
      { owner: 'cy', bytes: 1 << 20 }
    ],
    ownRegisteredBytes: 0,
    proofs: [
      { owner: 'cy', score: '000200000000' },
      { owner: 'ada', score: '000100000000' }
    ]
  }

  it('shows each miner’s space and the best proof', () => {
    expect(wordsIn(viewOf('spacetime', { space }))).toEqual({
      face: ['challenge'],
      badges: { ada: '75%', cy: '25%' },
      captions: { ada: 'best proof', cy: '1 MiB' }
    })
  })

  it('calls no proof the best if a worse one won', () => {
    expect(wordsIn(viewOf('spacetime', { space }, 'cy')).captions).toEqual({ ada: '3 MiB', cy: '1 MiB' })
  })

  it('shows the lottery while no plot counts', () => {
    const view = viewOf('spacetime', { space: { ...space, miners: [], proofs: [] } })
    expect([ruleOf(view), pictureFacts(view).kind]).toEqual(['noSpace', 'lottery'])
  })
})

it.each([
  ['midnight:backed', 'lowest ticket'],
  ['chaos', 'had the turn'],
  ['spacetime', 'won #8'],
  ['vision', 'was leader']
])('shows a light node under %s only the winner, and what its rank proves', (rules, caption) => {
  const { face, captions } = wordsIn(viewOf(rules, null))
  expect([face, captions]).toEqual([[], { ada: caption }])
  expect(wordsIn(viewOf(rules, null, 'ben')).captions).toEqual({ ben: 'won #8' })
})

it('has no picture for rules that it does not know', () => {
  expect(pictureFacts(viewOf('daybreak'))).toEqual({ kind: 'none' })
})

describe('the places of the badges', () => {
  const ring = (count: number, radius: number, stretch: number) => ({
    positions: new Map(
      ringAngles(count)
        .map(angle => ringPosition(angle))
        .map(({ x, y }, i) => [`${i}`, { x: x * stretch, y }])
    ),
    radius,
    size: 2 * radius + 92,
    isCrowd: count > RING_CROWD_THRESHOLD
  })
  const seatOf = (key: string) => ({ name: 'Maple-71', hasRole: key === '0', hasHalo: key === '0' })

  it.each([
    [2, 76, 1.8],
    [4, 76, 1.8],
    [7, 76, 1.8],
    [7, 178, 1],
    [32, 194, 1]
  ])('give each of %i nodes one that covers nothing, at a radius of %i px', (count, radius, stretch) => {
    const geometry = ring(count, radius, stretch)
    const places = [...badgePlaces(geometry, seatOf).values()]
    expect(places).toHaveLength(count)
    const all = [...takenAreas(geometry, seatOf), ...places]
    for (const place of places) expect(all.filter(other => overlap(place, other))).toEqual([place])
  })

  it('leave out a caption that would cover the next avatar', () => {
    expect([4, 8].map(count => hasRoomForCaption(ring(count, 76, 1.8), '1'))).toEqual([true, false])
  })
})
