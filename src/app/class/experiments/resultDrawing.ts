/** Draws what an experiment has shown, with the same figures as the lesson on that subject. */
import type { Outcome } from '#shared/classroom/classroom'
import { abbreviate } from '#core/text/graphemes'
import { classText } from '#app/i18n/class/classroom'
import { drawingText } from '#app/i18n/ui/drawings'
import { avatarAt } from '#app/session/avatars/avatars'
import type { Avatar } from '#app/session/avatars/avatars'
import {
  block,
  cross,
  EMPTY,
  member,
  portrait,
  proofOfEquivocation,
  RIVAL_COLOURS,
  stopwatch,
  tag,
  tear,
  tinted,
  vote
} from '#app/ui/drawing/figures'
import type { Member, SignedMessage } from '#app/ui/drawing/figures'
import { arrow, box, COLOUR, disc, label, line, MIDDLE, moved, placeInGrid } from '#app/ui/drawing/marks'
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
    return lostTurn(affected.length === 1 ? first : { ...first, name: classText.live.students(affected.length) })
  // A seat stands for one vote, which is wrong if votes have weights.
  return affected.length + others.length === voters ? seatsWithout(affected, others, outcome.needed) : null
}

function twoSignedBlocks(signer: Member, { equivocation }: Outcome): Marks {
  const heading = drawingText.block(equivocation?.height ?? '')
  const sheet = (version: 0 | 1): SignedMessage => ({ heading, version, signer, hash: equivocation?.hashes[version] })
  return [
    label([MIDDLE, 10], classText.drawings.signedBoth(signer.name), { isBold: true }),
    proofOfEquivocation([MIDDLE, 101], sheet(0), sheet(1))
  ]
}

/** Time runs to the right, past the timeout's line. The slow block takes the upper row, and the next best the lower. */
const TURN = { left: 44, timeout: 204, right: 298, clock: 32, slow: 76, next: 156, bottom: 186, blockSize: 30 }

function lostTurn(slow: Member): Marks {
  const clockAt: Point = [TURN.timeout, TURN.clock]
  const lateAt: Point = [TURN.right, TURN.slow]
  const nextAt: Point = [TURN.timeout + 24, TURN.next]
  const start: Point = [TURN.left + 32, TURN.slow]
  return [
    member([TURN.left, TURN.slow - 20], { ...slow, fault: 'slow' }, 46),
    line(moved(clockAt, 0, 30), [TURN.timeout, TURN.bottom], { ...EMPTY, stroke: COLOUR.warn }),
    arrow(start, moved(lateAt, -22, 0), EMPTY),
    label(moved(start, 62, -14), classText.drawings.allWait),
    stopwatch(clockAt, 1, 22),
    label(moved(clockAt, 30, -8), drawingText.timeout, { anchor: 'start', colour: COLOUR.warn, isBold: true }),
    block(lateAt, slow.avatar.fill, '', TURN.blockSize),
    cross(moved(lateAt, 14, 14)),
    tag(moved(lateAt, 0, 34), classText.drawings.tooLate, 'warn'),
    label(moved(nextAt, -34, 0), classText.drawings.nextBest, { anchor: 'end' }),
    block(nextAt, COLOUR.paper, '', TURN.blockSize),
    tag(moved(nextAt, 48, 0), drawingText.final, 'good')
  ]
}

/** Returns places for this many faces in an area, and their size. */
function crowd(centre: Point, [width, height]: Size, count: number): { places: Point[]; size: number } {
  const columns = Math.ceil(Math.sqrt((count * width) / height))
  const gap = Math.min(56, width / columns, height / Math.ceil(count / columns))
  const places = Array.from({ length: count }, (_, i) => placeInGrid(centre, { count, columns, pitch: [gap, gap] }, i))
  return { places, size: 0.82 * gap }
}

/** The seats are left of the partition, and the students who are cut off are right of it. */
const SPLIT = { seats: 112, tear: 236, outside: 292, heading: 10, middle: 96, verdict: 177 }
const SEATS_SIZE: Size = [204, 128]
const OUTSIDE_SIZE: Size = [88, 128]

function seatsWithout(cutOff: Member[], voters: Avatar[], needed: number): Marks {
  const isQuorum = voters.length >= needed
  const tone = isQuorum ? 'good' : 'warn'
  const [blockColour] = RIVAL_COLOURS
  const seatsAt: Point = [SPLIT.seats, SPLIT.middle]
  const outsideAt: Point = [SPLIT.outside, SPLIT.middle]
  const seats = crowd(seatsAt, SEATS_SIZE, Math.max(needed, voters.length))
  const outside = crowd(outsideAt, OUTSIDE_SIZE, cutOff.length)
  return [
    block([16, SPLIT.heading], blockColour, '', 18),
    label([SPLIT.seats, SPLIT.heading], drawingText.votes(voters.length, needed), { isBold: true }),
    box(moved(seatsAt, 0, 4), [SEATS_SIZE[0] + 14, SEATS_SIZE[1] + 24], tinted(COLOUR[tone]), 22),
    seats.places.map((at, i) =>
      voters[i] === undefined ? disc(at, seats.size / 2, EMPTY) : vote(at, voters[i], blockColour, seats.size)
    ),
    tag([SPLIT.seats, SPLIT.verdict], isQuorum ? classText.drawings.quorum : classText.drawings.noQuorum, tone),
    tear([SPLIT.tear, 6], [SPLIT.tear, RESULT_HEIGHT - 6]),
    label([SPLIT.outside, SPLIT.heading], drawingText.faults.cutOff, { isBold: true }),
    cutOff.map((student, i) =>
      portrait(outside.places[i] ?? outsideAt, { ...student, fault: 'cutOff' }, cutOff.length === 1 ? 46 : outside.size)
    ),
    cutOff.length === 1 && label(moved(outsideAt, 0, 38), cutOff[0]?.name ?? '', { isBold: true })
  ]
}
