/** Draws what an experiment has shown, with the same figures as the lesson on that subject. */
import type { Outcome } from '#bridge/classroom/classroom'
import { abbreviate } from '#core/text/graphemes'
import { classText as c } from '#app/i18n/classroom/classroom'
import { drawingText } from '#app/i18n/ui/drawings'
import { avatarAt } from '#app/ui/avatars/avatars'
import type { Avatar } from '#app/ui/avatars/avatars'
import {
  block,
  cross,
  EMPTY,
  member,
  portrait,
  proofOfEquivocation,
  stopwatch,
  tag,
  tear,
  tinted
} from '#app/ui/drawing/figures'
import type { Member, SignedMessage } from '#app/ui/drawing/figures'
import { arrow, box, COLOUR, disc, face, label, line, MIDDLE, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'

/** A projector is wide, so these drawings are lower than a lesson's. */
export const RESULT_HEIGHT = 192
/** The characters of a name that fit below its face. */
const MAX_NAME_LENGTH = 12

/** @returns null if the outcome has no drawing: it is inconclusive, a split or a pause, or was saved by an older version */
export function resultDrawing(outcome: Outcome, namesHidden: boolean): Marks | null {
  const { cast, name, verdict, voters } = outcome
  if (cast === undefined || verdict?.state !== 'conclusive') return null
  const affected = cast.affected.map(student => ({
    avatar: avatarAt(student.face),
    name: namesHidden ? '' : abbreviate(student.name, MAX_NAME_LENGTH)
  }))
  const others = cast.others.map(avatarAt)
  const [first] = affected
  if (first === undefined) return null
  if (name === 'lie') return twoSignedBlocks(first, outcome)
  if (name === 'slow')
    return lostTurn(affected.length === 1 ? first : { ...first, name: c.live.students(affected.length) })
  // A seat stands for one vote, which is wrong if votes have weights.
  return affected.length + others.length === voters ? seatsWithout(affected, others, outcome.needed) : null
}

function twoSignedBlocks(signer: Member, { equivocation }: Outcome): Marks {
  const heading = drawingText.block(equivocation?.height ?? '')
  const sheet = (version: 0 | 1): SignedMessage => ({ heading, version, signer, hash: equivocation?.hashes[version] })
  return [
    label([MIDDLE, 10], c.drawings.signedBoth(signer.name), { isBold: true }),
    proofOfEquivocation([MIDDLE, 101], sheet(0), sheet(1))
  ]
}

const lostTurn = (slow: Member): Marks => [
  member([44, 56], { ...slow, fault: 'slow' }, 46),
  line([204, 62], [204, 186], { ...EMPTY, stroke: COLOUR.warn }),
  arrow([76, 76], [276, 76], EMPTY),
  label([138, 62], c.drawings.allWait),
  stopwatch([204, 32], 1, 22),
  label([234, 24], drawingText.timeout, { anchor: 'start', colour: COLOUR.warn, isBold: true }),
  block([298, 76], slow.avatar.fill, '', 30),
  cross([312, 90]),
  tag([298, 110], c.drawings.tooLate, 'warn'),
  label([194, 156], c.drawings.nextBest, { anchor: 'end' }),
  block([228, 156], COLOUR.paper, '', 30),
  tag([276, 156], drawingText.final, 'good')
]

/** Returns places for this many faces in an area, and their size. */
function crowd(centre: Point, [width, height]: Size, count: number): { places: Point[]; size: number } {
  const columns = Math.ceil(Math.sqrt((count * width) / height))
  const gap = Math.min(56, width / columns, height / Math.ceil(count / columns))
  const places = Array.from({ length: count }, (_, i) => placeInGrid(centre, { count, columns, pitch: [gap, gap] }, i))
  return { places, size: 0.82 * gap }
}

function seatsWithout(cutOff: Member[], voters: Avatar[], needed: number): Marks {
  const isQuorum = voters.length >= needed
  const tone = isQuorum ? 'good' : 'warn'
  const seats = crowd([112, 96], [204, 128], Math.max(needed, voters.length))
  const outside = crowd([292, 92], [88, 128], cutOff.length)
  return [
    label([112, 10], drawingText.votes(voters.length, needed), { isBold: true }),
    box([112, 100], [218, 152], { ...tinted(COLOUR[tone]), isDashed: !isQuorum }, 22),
    seats.places.map((at, i) =>
      voters[i] === undefined ? disc(at, seats.size / 2, EMPTY) : face(at, voters[i], seats.size, 'open')
    ),
    tag([112, 177], isQuorum ? c.drawings.quorum : c.drawings.noQuorum, tone),
    tear([236, 6], [236, 186]),
    label([292, 10], drawingText.faults.cutOff, { isBold: true }),
    cutOff.map((student, i) =>
      portrait(outside.places[i] ?? [0, 0], { ...student, fault: 'cutOff' }, cutOff.length === 1 ? 46 : outside.size)
    ),
    cutOff.length === 1 && label([292, 130], cutOff[0]?.name ?? '', { isBold: true })
  ]
}
